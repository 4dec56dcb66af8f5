/* Someone who sees only the stops of a run has missed the messages in between. These notes say what they would have shown. */
import type { Moment } from '../../core/history/moment.js';
import type { RunOutcome, StepDown } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import { findSplitOfTerm } from '../../core/history/outcomes/term-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { reportEpisode } from '../episodes/episode.js';
import { findLatestAction } from '../episodes/latest-action.js';
import { findTimeouts, listRepeatedTimeouts, type TimeoutsNote } from './election-notes.js';
import { restartNoteOf, rivalsNoteOf, trailNoteOf, type ServerNote } from './server-notes.js';
import { isRefusedVote } from '../../core/history/news.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';
import type { StopExplanation } from '../scenarios/scenario-stops.js';

export type StopNote =
  | { readonly kind: 'voters'; readonly leader: NodeId; readonly servers: readonly NodeId[] }
  | { readonly kind: 'copies'; readonly index: number; readonly servers: readonly NodeId[] }
  | { readonly kind: 'uncommitted'; readonly leader: NodeId; readonly index: number }
  | { readonly kind: 'action'; readonly fact: Fact }
  | { readonly kind: 'requests'; readonly commands: readonly string[] }
  | { readonly kind: 'refusal'; readonly fact: Fact }
  | ServerNote
  | TimeoutsNote
  | StepDown;

/** The kinds of action whose quick repeats a title only counts. */
const COUNTED_IN_TITLE: ReadonlySet<Fact['kind']> = new Set([
  'client-asked',
  'link-cut',
  'link-healed',
  'message-dropped',
]);

/** Lists the notes about a moment's event. */
export function listStopNotes(moment: Moment, explains: StopExplanation): readonly StopNote[] {
  const { outcomes, world } = moment;
  const noteOf = explains === 'result' ? copiesNoteOf : uncommittedNoteOf;
  const action = findLatestAction(moment);
  const facts = action?.event === world.events ? action.repeats.map(({ fact }) => fact) : [];
  return [
    ...(explains === 'event' ? [] : actionNotesOf(moment, explains)),
    ...[...outcomesSince(outcomes, world.events - 1)].flatMap((outcome) =>
      outcomeNotesOf(outcome, moment, explains),
    ),
    ...facts.flatMap((fact) => restartNoteOf(fact, moment) ?? []),
    ...world.event.facts.flatMap(
      (fact) =>
        trailNoteOf(fact, moment) ?? rivalsNoteOf(fact, moment) ?? noteOf(fact, moment) ?? [],
    ),
  ];
}

function outcomeNotesOf(
  outcome: RunOutcome,
  moment: Moment,
  explains: StopExplanation,
): readonly StopNote[] {
  if (outcome.kind === 'step-down')
    return explains === 'result' && !isStepDownInHeadline(moment) ? [outcome] : [];
  if (outcome.kind === 'split-election' && explains === 'result')
    return moment.world.event.facts
      .filter(isRefusedVote)
      .map((fact) => ({ kind: 'refusal', fact }));
  if (outcome.kind !== 'won-election' && outcome.kind !== 'lost-election') return [];
  const timeouts = findTimeouts(moment, outcome.candidate, outcome.term);
  const isInTitle =
    explains !== 'result' &&
    moment.world.event.facts.some(({ kind }) => kind === 'election-started');
  const notes: StopNote[] =
    timeouts === null || isInTitle || hasOwnStop(timeouts, moment) ? [] : [timeouts];
  if (outcome.kind === 'won-election' && outcome.voters.length > 1)
    notes.push({ kind: 'voters', leader: outcome.candidate, servers: outcome.voters.toSorted() });
  return notes;
}

/** True for a single timeout that a draft shows: one that was forced, had a rival, followed a split, or began the first election. */
function hasOwnStop({ from, to }: TimeoutsNote, moment: Moment): boolean {
  const facts = [...recentFacts(moment)];
  const starts = facts.filter(({ fact }) => fact.kind === 'election-started' && fact.term === to);
  const isForced = facts.some(
    ({ fact, event }) => fact.kind === 'timed-out-by-hand' && event === starts[0]?.event,
  );
  const isContested = starts.length > 1 || findSplitOfTerm(moment, to - 1) !== null;
  return to - from === 1 && (isForced || isContested || moment.outcomes.list.length === 1);
}

/** Lists the actions that the title only counts, or else the timeouts that have raised a term before the action. */
function actionNotesOf(moment: Moment, explains: StopExplanation): readonly StopNote[] {
  const action = findLatestAction(moment);
  if (action?.event !== moment.world.events) return [];
  const facts = action.repeats.map(({ fact }) => fact);
  if (explains === 'step' || facts.length === 1 || !COUNTED_IN_TITLE.has(action.fact.kind))
    return action.request === null && (explains === 'result' || isAction(action))
      ? listRepeatedTimeouts(moment)
      : [];
  const commands = facts.flatMap((fact) => (fact.kind === 'client-asked' ? fact.command : []));
  return commands.length > 0
    ? [{ kind: 'requests', commands }]
    : facts.map((fact) => ({ kind: 'action', fact }));
}

function isStepDownInHeadline(moment: Moment): boolean {
  const { news, sideEffects } = reportEpisode(moment);
  return [news, ...sideEffects].some((effect) => effect?.kind === 'stepped-down');
}

function copiesNoteOf(fact: Fact, { world }: Moment): StopNote | null {
  if (fact.kind !== 'committed' || fact.copies < 2) return null;
  const { matchIndex } = findServer(world, fact.node)?.node.leadership ?? {};
  const servers = world.servers
    .map(({ id }) => id)
    .filter((id) => id === fact.node || (matchIndex?.[id] ?? 0) >= fact.to);
  // The numbers differ if a server that does not count, such as a learner, has the entry too.
  return servers.length === fact.copies ? { kind: 'copies', index: fact.to, servers } : null;
}

function uncommittedNoteOf(fact: Fact, { world }: Moment): StopNote | null {
  if (fact.kind !== 'append-accepted' || fact.stored === 0) return null;
  const [leader, index] = [findServer(world, fact.leader), fact.from + fact.stored - 1];
  const isLeading = leader?.status === 'up' && leader.node.leadership !== null;
  return isLeading && leader.node.commitIndex < index
    ? { kind: 'uncommitted', leader: leader.id, index }
    : null;
}
