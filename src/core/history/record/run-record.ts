/*
 * Lists the outcomes of a whole run: how each election, write and log repair has ended. Each moment extends the list of
 * the moment before it. The headline, Story, Votes, Space-time and the stops of a planned class all read this list, so
 * they give the same reason.
 */
import type { Fact } from '../../simulation/facts.js';
import { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import type { MissingMajority } from '../majority-outlook.js';
import { NO_CLIENT_CALLS, type ClientCalls } from './client-calls.js';
import { updateElections, withLateRefusals, type OpenElection } from './election-outcomes.js';
import type { EventContext } from './event-context.js';
import type { LogRepair, LostElection, RunOutcome, StepDown } from './outcome-types.js';
import { updateRepairs, type FollowerRepair } from './repair-outcomes.js';
import type { OutcomeLists } from './term-outcomes.js';
import { updateWrites, type OpenWrite } from './write-outcomes.js';

/** The outcomes so far, oldest first, and the stories that have not ended yet. */
export interface RunRecord extends OutcomeLists {
  readonly calls: ClientCalls;
  readonly elections: readonly OpenElection[];
  readonly writes: readonly OpenWrite[];
  readonly repairs: readonly FollowerRepair[];
}

export const EMPTY_RECORD: RunRecord = {
  calls: NO_CLIENT_CALLS,
  outcomes: PersistentList.empty,
  folded: PersistentList.empty,
  elections: [],
  writes: [],
  repairs: [],
};

/** Returns the outcomes after an event. It is the same object if nothing has changed. */
export function updateRecord(known: RunRecord, context: EventContext): RunRecord {
  const { world } = context;
  const now = { at: world.time, event: world.events };
  const elections = updateElections(known, context, now);
  const writes = updateWrites(known.writes, context, now);
  const repairs = updateRepairs(known.repairs, context, now);
  const list = [
    ...world.event.facts.flatMap((fact) => stepDownOf(fact, now) ?? []),
    ...elections.ended,
    ...repairs.ended,
    ...writes.ended,
  ].reduce((all, one) => all.append(one), withLateRefusals(known.outcomes, world));
  const folded = elections.folded.reduce((all, one) => all.append(one), known.folded);
  const isSame =
    list === known.outcomes &&
    elections.open === known.elections &&
    writes.open === known.writes &&
    repairs.open === known.repairs;
  return isSame
    ? known
    : {
        ...known,
        outcomes: list,
        folded,
        elections: elections.open,
        writes: writes.open,
        repairs: repairs.open,
      };
}

function stepDownOf(fact: Fact, now: EventTime): StepDown | null {
  if (fact.kind === 'term-adopted' && fact.role === 'leader')
    return { kind: 'step-down', ...now, leader: fact.node, reason: 'higher-term' };
  if (fact.kind === 'logged' && fact.act === 'loses-quorum')
    return { kind: 'step-down', ...now, leader: fact.node, reason: 'no-contact' };
  if (fact.kind !== 'stepped-down') return null;
  const reason = fact.rule === 'check-quorum' ? 'no-contact' : 'removed';
  return { kind: 'step-down', ...now, leader: fact.node, reason };
}

/** Yields the outcomes of the events after `afterEvent`, newest first. */
export function* outcomesSince(
  { outcomes: list }: RunRecord,
  afterEvent: number,
): Generator<RunOutcome> {
  for (let i = list.length; i > 0 && list.at(i).event > afterEvent; i--) yield list.at(i);
}

/** Lists the log repairs that ended after an event, newest first. */
export const repairsSince = (outcomes: RunRecord, afterEvent: number): readonly LogRepair[] =>
  [...outcomesSince(outcomes, afterEvent)].filter((outcome) => outcome.kind === 'log-repair');

/** True if a candidate lost although it could reach a majority. A candidate without one cannot disturb the cluster. */
export const isRefusedCandidate = (outcome: RunOutcome): boolean =>
  outcome.kind === 'lost-election' && !lacksMajority(outcome);

/** True if a candidate cannot win for as long as too few servers get its requests or can reply. */
export const lacksMajority = (
  loss: LostElection,
): loss is LostElection & { reason: MissingMajority } =>
  loss.reason === 'no-majority' || loss.reason === 'no-replies';
