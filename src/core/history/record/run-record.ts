/*
 * The one record of what has happened in a run. Each event extends the record of the moment before it
 * (`update-record.ts`). The headline, Story, Votes, Space-time and the stops of a planned class only read it, so they
 * tell the same results with the same reasons.
 */
import type { NodeId } from '../../raft/node.js';
import type { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import type { MissingMajority } from '../majority-outlook.js';
import type { TimedFact } from '../timed-fact.js';
import type { ClientCalls } from './client-calls.js';
import type { ElectionStart, OpenElection } from './election-outcomes.js';
import type { LeaderlessPeriod } from './leaderless-periods.js';
import type {
  LogRepair,
  LostElection,
  RunOutcome,
  StoredWrite,
  WonElection,
} from './outcome-types.js';
import type { FollowerRepair } from './repair-outcomes.js';
import type { OutcomeLists } from './term-outcomes.js';
import type { WriteQueue } from './write-outcomes.js';
import { itemsSince, MAX_ITEMS_READ } from './latest-items.js';
import type { WriteOutage } from './write-outages.js';
import type { UnansweredWrites } from './unanswered-writes.js';

/** Each list has its oldest item first. */
export interface RunRecord extends OutcomeLists {
  /** What the user, a script or the random faults have done to the cluster, or have tried in vain. */
  readonly actions: PersistentList<TimedFact>;
  readonly calls: ClientCalls;
  readonly elections: PersistentList<ElectionStart>;
  readonly leaderless: PersistentList<LeaderlessPeriod>;
  readonly outages: PersistentList<WriteOutage>;
  readonly unanswered: UnansweredWrites;
  readonly openElections: readonly OpenElection[];
  readonly openWrites: readonly WriteQueue[];
  readonly openRepairs: readonly FollowerRepair[];
}

export const outcomesSince = ({ outcomes }: RunRecord, afterEvent: number): readonly RunOutcome[] =>
  itemsSince(outcomes, afterEvent);

/** Lists the log repairs that ended after an event, newest first. */
export const repairsSince = (record: RunRecord, afterEvent: number): readonly LogRepair[] =>
  outcomesSince(record, afterEvent).filter((outcome) => outcome.kind === 'log-repair');

/** Returns the event of the latest action, or 0. */
export const latestActionEventOf = ({ actions }: RunRecord): number => actions.last()?.event ?? 0;

/** Returns the start of a server's latest election or pre-vote. */
export const findLatestStartOf = ({ elections }: RunRecord, id: NodeId): ElectionStart | null =>
  itemsSince(elections, 0).find(({ fact }) => fact.node === id) ?? null;

/** Returns the latest win, unless an action has followed it. */
export const findWinSinceAction = (record: RunRecord): WonElection | null =>
  outcomesSince(record, latestActionEventOf(record) - 1).find(
    (outcome) => outcome.kind === 'won-election',
  ) ?? null;

/** Returns the event of the latest action or win, or 0. The cluster has had the same task since then. */
export const latestActionOrWinOf = (record: RunRecord): number =>
  findWinSinceAction(record)?.event ?? latestActionEventOf(record);

/** Leaves out the actions, elections and outcomes after an event. */
export function recordUpTo(record: RunRecord, event: number): RunRecord {
  const upTo = <Item extends EventTime>(list: PersistentList<Item>): PersistentList<Item> =>
    list.truncate(list.length - itemsSince(list, event).length);
  const { actions, elections, outcomes } = record;
  return {
    ...record,
    actions: upTo(actions),
    elections: upTo(elections),
    outcomes: upTo(outcomes),
  };
}

/** A write that is neither committed nor lost. */
export interface OpenWrite extends StoredWrite {
  readonly leader: NodeId;
  /** Why its leader cannot commit it for now, or null. */
  readonly stuckBy: MissingMajority | null;
}

/** Lists the latest open writes of each term, oldest first. */
export const listOpenWrites = ({ openWrites }: RunRecord): readonly OpenWrite[] =>
  openWrites
    .flatMap(({ leader, writes, openFrom, stuck }) => {
      const first = Math.max(openFrom, writes.length - MAX_ITEMS_READ);
      return writes.slice(first).map((write, i) => ({
        ...write,
        leader,
        stuckBy: stuck !== null && first + i >= stuck.from ? stuck.reason : null,
      }));
    })
    .toSorted((a, b) => a.start.event - b.start.event);

/** True for the commit of a write that the run has seen nobody send, such as the last entry of a typed log. */
export const isUnaskedCommit = (outcome: RunOutcome): boolean =>
  outcome.kind === 'committed-write' &&
  outcome.writes.every(({ start }) => start.fact.kind === 'committed');

/** True if a candidate lost although it could reach a majority. A candidate without one cannot disturb the cluster. */
export const isRefusedCandidate = (outcome: RunOutcome): boolean =>
  outcome.kind === 'lost-election' && !lacksMajority(outcome);

/** True if a candidate cannot win for as long as too few servers get its requests or can reply. */
export const lacksMajority = (
  loss: LostElection,
): loss is LostElection & { reason: MissingMajority } =>
  loss.reason === 'no-majority' || loss.reason === 'no-replies';
