/* Extends the record of a run by one event. */
import type { Fact } from '../../simulation/facts.js';
import type { World } from '../../simulation/world.js';
import { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import { isAction } from '../timed-fact.js';
import { NO_CLIENT_CALLS } from './client-calls.js';
import { isElectionStart, updateElections, withLateRefusals } from './election-outcomes.js';
import type { EventContext } from './event-context.js';
import { firstLeaderlessPeriods, updateLeaderlessPeriods } from './leaderless-periods.js';
import type { StepDown, RunOutcome } from './outcome-types.js';
import { listReadOutcomes } from './read-outcomes.js';
import { updateRepairs } from './repair-outcomes.js';
import type { RunRecord } from './run-record.js';
import { updateWrites } from './write-outcomes.js';
import { findEndedOutage } from './write-outages.js';
import { NO_UNANSWERED_WRITES, updateUnansweredWrites } from './unanswered-writes.js';

const NOTHING_OPEN = { openElections: [], openWrites: [], openRepairs: [] } as const;

export const createRecord = (world: World): RunRecord => ({
  ...NOTHING_OPEN,
  actions: PersistentList.empty,
  calls: NO_CLIENT_CALLS,
  elections: PersistentList.empty,
  leaderless: firstLeaderlessPeriods(world),
  outages: PersistentList.empty,
  unanswered: NO_UNANSWERED_WRITES,
  outcomes: PersistentList.empty,
  folded: PersistentList.empty,
});

/** Keeps the past of the run, but drops what was open in the earlier cluster. */
export const recordOfNewCluster = (known: RunRecord): RunRecord => ({
  ...known,
  ...NOTHING_OPEN,
  unanswered: { ...NO_UNANSWERED_WRITES, results: known.unanswered.results },
  folded: PersistentList.empty,
});

const appendAll = <Item>(
  list: PersistentList<Item>,
  items: readonly Item[],
): PersistentList<Item> => items.reduce((all, one) => all.append(one), list);

/** Updates the parts of the record from which a run's figures are counted, and adds the given outcomes. */
export function updateFigures(
  known: RunRecord,
  context: EventContext,
  elections = appendAll(known.elections, context.facts.filter(isElectionStart)),
  electionOutcomes: readonly RunOutcome[] = [],
): RunRecord {
  const { world, facts, calls } = context;
  const now = { at: world.time, event: world.events };
  const repairs = updateRepairs(known.openRepairs, context, now);
  const stepDowns = world.event.facts
    .map((fact) => stepDownOf(fact, world, now))
    .filter((one) => one !== null);
  return {
    ...known,
    actions: appendAll(known.actions, facts.filter(isAction)),
    calls,
    elections,
    leaderless: updateLeaderlessPeriods(known.leaderless, world, now),
    unanswered: updateUnansweredWrites(known.unanswered, context, now),
    outcomes: appendAll(withLateRefusals(known.outcomes, world), [
      ...stepDowns,
      ...electionOutcomes,
      ...repairs.ended,
    ]),
    openRepairs: repairs.open,
  };
}

/** Returns the record after an event. It is the same object if nothing has changed. */
export function updateRecord(known: RunRecord, context: EventContext): RunRecord {
  const { world, facts } = context;
  const now = { at: world.time, event: world.events };
  const starts = appendAll(known.elections, facts.filter(isElectionStart));
  const elections = updateElections({ ...known, elections: starts }, context, now);
  const writes = updateWrites(known.openWrites, context, now);
  const reads = listReadOutcomes(known.outcomes, context, now);
  const figures = updateFigures(known, context, starts, elections.ended);
  const outage = findEndedOutage(figures.actions, figures.leaderless, context, now);
  const record: RunRecord = {
    ...figures,
    outages: outage === null ? known.outages : known.outages.append(outage),
    // The answer to the latest request comes last.
    outcomes: appendAll(
      figures.outcomes,
      [...writes.ended, ...reads].toSorted((a, b) => sendingEventOf(a) - sendingEventOf(b)),
    ),
    folded: appendAll(known.folded, elections.folded),
    openElections: elections.open,
    openWrites: writes.open,
  };
  const parts = Object.keys(record) as (keyof RunRecord)[];
  return parts.every((part) => record[part] === known[part]) ? known : record;
}

function sendingEventOf(outcome: RunOutcome): number {
  if (outcome.kind === 'committed-write' || outcome.kind === 'stuck-write')
    return outcome.writes.at(-1)!.start.event;
  return 'start' in outcome ? outcome.start.event : 0;
}

function stepDownOf(fact: Fact, { servers }: World, now: EventTime): StepDown | null {
  const reason = stepDownReasonOf(fact);
  if (reason === null || !('node' in fact) || fact.node === null) return null;
  const isDuringElection = servers.some(
    ({ status, node }) => status === 'up' && node.candidacy !== null,
  );
  return { kind: 'step-down', ...now, leader: fact.node, reason, isDuringElection };
}

function stepDownReasonOf(fact: Fact): StepDown['reason'] | null {
  if (fact.kind === 'term-adopted' && fact.role === 'leader') return 'higher-term';
  if (fact.kind === 'logged' && fact.act === 'loses-quorum') return 'no-contact';
  if (fact.kind !== 'stepped-down') return null;
  return fact.rule === 'check-quorum' ? 'no-contact' : 'removed';
}
