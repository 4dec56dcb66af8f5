import { durationBetween, type EventTime } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import {
  isWriteCall,
  recentCalls,
  statusOfCall,
  type ClientCall,
  type EntryPlace,
} from '../../core/history/record/client-calls.js';
import { countUpTo } from '../../core/history/record/latest-items.js';
import { resultOfEntry } from '../../core/history/record/write-outcomes.js';
import type { CommandInRun } from '../../core/history/repeat-branch.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SafetyProperty } from '../../core/safety/safety-state.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findAllLeaders, findLeader, type World } from '../../core/simulation/world.js';
import type { PersistentList } from '../../core/util/persistent-list.js';

/** What a crash has cost a server, most serious first: its whole log, its term, or other data of its disk. */
const DISK_LOSS_KINDS = ['log', 'term', 'data'] as const;

export type DiskLossKind = (typeof DISK_LOSS_KINDS)[number];

/** What happened in a part of a run, according to its record. Times in ms. */
export interface RunSummary {
  /** The leader at the start, if any, and then the winner of each election. */
  readonly leaders: readonly NodeId[];
  /** The elections that were started or won. Pre-votes do not count. */
  readonly elections: number;
  readonly wonElections: number;
  /** The total time without a working leader. It is null if deliveries by hand have stopped the clock meanwhile. */
  readonly blockedMs: number | null;
  readonly isBlockedAtEnd: boolean;
  /** The writes that a client saw confirmed, and that no server has at the end. */
  readonly confirmedLost: number;
  /** The writes that a leader stored, and that another entry has replaced for good. */
  readonly unconfirmedLost: number;
  /** The most serious loss in a crash, and the servers that had it. */
  readonly diskLoss: { readonly kind: DiskLossKind; readonly nodes: readonly NodeId[] } | null;
  readonly violation: SafetyProperty | null;
  /** The running servers that still lead at the end, although they cannot reach a majority. */
  readonly cutOffLeaders: readonly NodeId[];
  /** The first leader that stepped down because it had lost contact with the majority. */
  readonly resigned: NodeId | null;
  readonly requests: number;
  /** It includes those for which there was no leader to send them to. */
  readonly refused: number;
  readonly unanswered: number;
  readonly slowestAnswerMs: number | null;
  readonly longestRepairMs: number | null;
}

/** Sums up a run from just before a command to the time `to`, at which it has reached the moment `end`. */
export function summarizeRun(
  start: Pick<CommandInRun, 'at' | 'before'>,
  end: Moment,
  to: number,
): RunSummary {
  const { record, world, deliveries, safety } = end;
  const from = { at: start.at, event: start.before.world.events };
  const since = <Item extends EventTime>(list: PersistentList<Item>): readonly Item[] =>
    list.slice(countUpTo(list, from.event) + 1);
  const outcomes = since(record.outcomes);
  const wins = outcomes.filter((one) => one.kind === 'won-election');
  const winners = wins.map(({ candidate }) => candidate);
  const starts = since(record.elections).flatMap(({ fact }) =>
    fact.kind === 'election-started' ? fact : [],
  );
  const allCalls = recentCalls(record.calls, Infinity);
  const calls = allCalls.filter(({ event }) => event > from.event);
  const unsent = since(record.calls.unsent).length;
  const longest = (spans: readonly (readonly [EventTime, EventTime])[]): number | null =>
    spans.reduce<number | null>((most, span) => {
      const ms = durationBetween(...span, deliveries);
      return ms === null ? most : Math.max(most ?? 0, ms);
    }, null);
  return {
    leaders: [findLeader(start.before.world)?.id ?? [], winners].flat(),
    elections: countElections(starts, wins),
    wonElections: winners.length,
    blockedMs: sumBlockedTime(end, from, { at: to, event: world.events }),
    isBlockedAtEnd: record.leaderless.last()?.end === null,
    confirmedLost: allCalls.filter((call) => isLostAfterConfirmation(call, world)).length,
    unconfirmedLost: countReplacedWrites(allCalls, end),
    diskLoss: findDiskLoss(since(record.actions).map(({ fact }) => fact)),
    violation: safety.violations[0]?.property ?? null,
    cutOffLeaders: findAllLeaders(world)
      .filter(({ id, status }) => status === 'up' && !isConnectedToMajority(world, id))
      .map(({ id }) => id),
    resigned:
      outcomes.filter((one) => one.kind === 'step-down').find((one) => one.reason === 'no-contact')
        ?.leader ?? null,
    requests: calls.length + unsent,
    refused: calls.filter((call) => statusOfCall(call) === 'refused').length + unsent,
    unanswered: calls.filter((call) => statusOfCall(call) === 'unanswered').length,
    slowestAnswerMs: longest(
      calls.flatMap((call) => (statusOfCall(call) === 'answered' ? [[call, call.end!]] : [])),
    ),
    longestRepairMs: longest(
      outcomes.flatMap((one) => (one.kind === 'log-repair' ? [[one.start, one]] : [])),
    ),
  };
}

/** Each win is an election. So is each other term, however many candidates it had. */
function countElections(
  starts: readonly { readonly term: number }[],
  wins: readonly { readonly term: number }[],
): number {
  const wonTerms = new Set(wins.map(({ term }) => term));
  return (
    wins.length + new Set(starts.map(({ term }) => term).filter((term) => !wonTerms.has(term))).size
  );
}

function sumBlockedTime({ record, deliveries }: Moment, from: EventTime, to: EventTime) {
  let sum = 0;
  for (const { start, end } of record.leaderless) {
    if (end !== null && end.event <= from.event) continue;
    const first = start === null || start.event <= from.event ? from : start;
    const ms = durationBetween(first, end ?? to, deliveries);
    if (ms === null) return null;
    sum += ms;
  }
  return sum;
}

function isLostAfterConfirmation(call: ClientCall, { servers }: World): boolean {
  const { entry } = call;
  if (entry === null || statusOfCall(call) !== 'answered' || !isWriteCall(call)) return false;
  const { index, term } = entry;
  // A server without a disk can lead the same term twice, so the term alone does not identify the entry.
  return !servers.some(
    ({ node: { log } }) =>
      index <= log.start ||
      (log.has(index) &&
        log.at(index).term === term &&
        log.at(index).command === call.request.command),
  );
}

function countReplacedWrites(calls: readonly ClientCall[], { record, safety }: Moment): number {
  const unconfirmed = calls.filter((one) => isWriteCall(one) && statusOfCall(one) !== 'answered');
  const entries: readonly EntryPlace[] = [...unconfirmed, ...record.unanswered.stored].flatMap(
    ({ entry }) => entry ?? [],
  );
  const lost = entries.filter((entry) => resultOfEntry(entry, safety) === 'lost-write');
  return new Set(lost.map(({ index, term }) => `${index} ${term}`)).size;
}

function findDiskLoss(actions: readonly Fact[]): RunSummary['diskLoss'] {
  const losses = actions.flatMap((fact): readonly { kind: DiskLossKind; node: NodeId }[] => {
    if (fact.kind === 'wiped') return [{ kind: 'data', node: fact.node }];
    if (fact.kind !== 'killed' || fact.loses.length === 0) return [];
    if (fact.loses.includes('log')) return [{ kind: 'log', node: fact.node }];
    return [{ kind: fact.loses.includes('currentTerm') ? 'term' : 'data', node: fact.node }];
  });
  const kind = DISK_LOSS_KINDS.find((one) => losses.some((loss) => loss.kind === one));
  if (kind === undefined) return null;
  const nodes = new Set(losses.flatMap((loss) => (loss.kind === kind ? loss.node : [])));
  return { kind, nodes: [...nodes].toSorted() };
}
