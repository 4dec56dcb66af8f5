import { ageOf } from '../../../../core/history/event-age.js';
import type { TimedFact } from '../../../../core/history/timed-fact.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../../../core/server/raft-server.js';
import type { FactOfKind } from '../../../../core/simulation/facts.js';
import { findServer } from '../../../../core/simulation/world.js';
import type { AnnotatedEvent } from '../../../../teaching/annotations/annotation-types.js';
import { recentFacts } from '../../../../teaching/explain/recent-facts.js';
import {
  pausesForAnimations,
  visibleHighlight,
} from '../../../store/playback/visible-highlight.js';
import type { AppState } from '../../../store/state/app-state.js';

/** A server has just applied the entries `from` to `to`, or installed a snapshot that covers them. */
export interface RecentApplication {
  readonly from: number;
  readonly to: number;
  /** The server before it applied them, or null if the event has no highlight that keeps it. */
  readonly before: RaftServer | null;
  /** The number of the event in which it applied the last one. */
  readonly event: number;
}

/** Returns the events that the picture explains: those of the highlight, and of the step that led to a paused run. */
export const explainedEventsOf = (state: AppState): readonly AnnotatedEvent[] =>
  [...(visibleHighlight(state)?.events ?? []), ...(state.span?.events ?? [])].toSorted(
    (a, b) => a.after.events - b.after.events,
  );

/** Returns what a server applied in some events, which are in order. It is null if the server has moved on since. */
export function findRecentApplication(
  server: RaftServer,
  events: readonly AnnotatedEvent[],
): RecentApplication | null {
  const { id, node } = server;
  const own = events.filter(
    ({ before, after }) => lastAppliedIn(after, id) > lastAppliedIn(before, id),
  );
  const [first, last] = [own[0], own.at(-1)];
  const before = first && findServer(first.before, id);
  if (!before || !last || !isServerRunning(server)) return null;
  const [from, to] = [before.node.lastApplied + 1, lastAppliedIn(last.after, id)];
  return to === node.lastApplied && from <= to
    ? { from, to, before, event: last.after.events }
    : null;
}

const lastAppliedIn = (world: AnnotatedEvent['after'], id: NodeId): number =>
  findServer(world, id)?.node.lastApplied ?? 0;

/** How long an automatic request's entry stays marked, in ms. It is two seconds at the default speed. */
const MARKED_MS = 40;

type ApplyingFact = TimedFact<FactOfKind<'committed' | 'commit-learned'>>;

const isApplying = (timed: TimedFact): timed is ApplyingFact =>
  timed.fact.kind === 'committed' || timed.fact.kind === 'commit-learned';

/**
 * Lists the latest commits while automatic requests are on, newest first, because those get no highlight. Fast playback
 * has none, because the marks would flicker.
 */
export function listAutomaticCommits(state: AppState): readonly ApplyingFact[] {
  const { moment, playing } = state;
  const commits: ApplyingFact[] = [];
  if (moment.world.stream === null || (playing && !pausesForAnimations(state))) return commits;
  for (const timed of recentFacts(moment)) {
    if (ageOf(timed, moment) > MARKED_MS) break;
    if (isApplying(timed)) commits.push(timed);
  }
  return commits;
}

/** Returns what a server applied in the last of these commits. It is null if the server has moved on since. */
export function findAutomaticApplication(
  { id, node }: RaftServer,
  commits: readonly ApplyingFact[],
): RecentApplication | null {
  const last = commits.find(({ fact }) => fact.node === id);
  return last?.fact.to === node.lastApplied
    ? { from: last.fact.from + 1, to: last.fact.to, before: null, event: last.event }
    : null;
}
