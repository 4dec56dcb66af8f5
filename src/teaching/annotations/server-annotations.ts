import type { Moment } from '../../core/history/moment.js';
import { startsElection } from '../../core/history/news.js';
import type { NodeId } from '../../core/raft/node.js';
import type { World } from '../../core/simulation/world.js';
import { findFailureOf, isSettled } from '../explain/failed-election.js';
import { tallyOf } from './election-annotations.js';
import type { AnnotatedEvent, Highlight, TallyAnnotation } from './annotation-types.js';

/** The events that are drawn on a server: its timer runs out, or it loses its crown. */
export type ServerEventName = 'ring' | 'crown';

export interface ServerEvent {
  readonly name: ServerEventName;
  readonly event: AnnotatedEvent;
}

/** Returns a server's latest event in a highlight that has a drawing, or null. */
export function findServerEvent(highlight: Highlight | null, id: NodeId): ServerEvent | null {
  for (const event of highlight?.events.toReversed() ?? []) {
    const name = (['crown', 'ring'] as const).find((name) =>
      event.annotations.some((annotation) => annotation.kind === name && annotation.node === id),
    );
    if (name !== undefined) return { name, event };
  }
  return null;
}

/** A tally does not give a split or a defeat away while replies are still arriving, because no step has announced it yet. */
function shownResultOf(moment: Moment, candidate: NodeId): TallyAnnotation['result'] {
  const failure = findFailureOf(moment, candidate);
  if (failure === null || !isSettled(failure, moment)) return 'open';
  return failure.kind === 'lost-election' ? 'lost' : 'split';
}

/**
 * Returns the tally of each candidate, and of a leader whose election is highlighted. `moment` tells which elections
 * have failed. It is null in one server's view, because no server knows that.
 */
export function visibleTallies(
  world: World,
  highlight: Highlight | null,
  moment: Moment | null,
): readonly TallyAnnotation[] {
  const annotations = (highlight?.events ?? []).flatMap((event) =>
    event.annotations.filter((annotation) => annotation.kind === 'tally'),
  );
  return world.servers.flatMap(({ id, node, unrecorded }): readonly TallyAnnotation[] => {
    // A server's log file may omit votes and voters.
    if (unrecorded) return [];
    const annotation = annotations.findLast(
      (one) => one.node === id && one.term === node.currentTerm,
    );
    if (node.leadership !== null) return annotation?.result === 'elected' ? [annotation] : [];
    if (node.candidacy === null) return [];
    const result = moment === null ? 'open' : shownResultOf(moment, id);
    // More replies may have arrived since the highlighted event, so use the candidate's current count.
    return tallyOf(node, result);
  });
}

/** Picks the tallies of the split vote that a highlight is about. An author's text can be about them by naming their candidates. */
export function highlightedSplitTallies(
  tallies: readonly TallyAnnotation[],
  highlight: Highlight | null,
): readonly TallyAnnotation[] {
  const named = highlight?.latest.fact.kind === 'servers-named' ? highlight.highlightedServers : [];
  const candidates = highlight?.splitCandidates ?? named;
  return tallies.filter(({ node, result }) => result === 'split' && candidates.includes(node));
}

/**
 * Returns the voter counted in the highlight's latest event, or the candidate itself if it has just started the
 * election.
 */
export function findNewestVoter(highlight: Highlight | null, candidate: NodeId): NodeId | null {
  for (const fact of highlight?.latest.after.event.facts ?? []) {
    if (!('node' in fact) || fact.node !== candidate) continue;
    if (fact.kind === 'vote-counted' || fact.kind === 'pre-vote-counted') return fact.voter;
    if (startsElection(fact)) return candidate;
  }
  return null;
}
