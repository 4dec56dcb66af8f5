/* Someone who sees only the stops of a run has missed the messages in between. These notes say what they would have shown. */
import type { Moment } from '../../core/history/moment.js';
import type { RunOutcome, StepDown } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { reportEpisode } from '../episodes/episode.js';
import { findLatestAction } from '../episodes/latest-action.js';
import { findTimeouts, listRepeatedTimeouts, type TimeoutsNote } from './election-notes.js';
import { restartNoteOf, rivalsNoteOf, trailNoteOf, type ServerNote } from './server-notes.js';
import { isRefusedVote } from '../../core/history/news.js';
import { recentFacts } from '../explain/recent-facts.js';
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

/** How a title describes repeated actions of each kind. For other kinds, it describes only the last action. */
const REPEATS_IN_TITLE: Readonly<Partial<Record<Fact['kind'], 'named' | 'counted'>>> = {
  killed: 'named',
  restarted: 'named',
  frozen: 'named',
  thawed: 'named',
  'timed-out-by-hand': 'named',
  'client-asked': 'counted',
  'link-cut': 'counted',
  'link-healed': 'counted',
  'message-dropped': 'counted',
};

/** True if one stop's title and notes can name an action together with its repeats. */
export const canShareStop = ({ kind }: Fact): boolean => kind in REPEATS_IN_TITLE;

/** Lists the notes about a moment's event. */
export function listStopNotes(moment: Moment, explains: StopExplanation): readonly StopNote[] {
  const { outcomes, world } = moment;
  const noteOf = explains === 'result' ? copiesNoteOf : uncommittedNoteOf;
  const action = findLatestAction(moment);
  const facts = action?.event === world.events ? action.repeats.map(({ fact }) => fact) : [];
  return [
    ...(explains === 'result' ? actionNotesOf(moment) : []),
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
    explains === 'event' &&
    moment.world.event.facts.some(({ kind }) => kind === 'election-started');
  const notes: StopNote[] =
    timeouts === null || isInTitle || hasOwnStop(timeouts, moment) ? [] : [timeouts];
  if (outcome.kind === 'won-election' && outcome.voters.length > 1)
    notes.push({ kind: 'voters', leader: outcome.candidate, servers: outcome.voters.toSorted() });
  return notes;
}

/** True for a single timeout that a draft shows: one that was forced, had a rival, or began the run's first election. */
function hasOwnStop({ from, to }: TimeoutsNote, moment: Moment): boolean {
  const facts = [...recentFacts(moment)];
  const starts = facts.filter(({ fact }) => fact.kind === 'election-started' && fact.term === to);
  const isForced = facts.some(
    ({ fact, event }) => fact.kind === 'timed-out-by-hand' && event === starts[0]?.event,
  );
  return to - from === 1 && (isForced || starts.length > 1 || moment.outcomes.list.length === 1);
}

/** Lists the actions that the title only counts, or else the timeouts that have raised a term before the action. */
function actionNotesOf(moment: Moment): readonly StopNote[] {
  const action = findLatestAction(moment);
  if (action?.event !== moment.world.events) return [];
  const facts = action.repeats.map(({ fact }) => fact);
  if (facts.length === 1 || REPEATS_IN_TITLE[action.fact.kind] !== 'counted')
    return action.request === null ? listRepeatedTimeouts(moment) : [];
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
