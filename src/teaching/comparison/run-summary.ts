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
import type { Log } from '../../core/raft/log.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SafetyProperty } from '../../core/safety/safety-state.js';
import type { Fact } from '../../core/simulation/facts.js';
import { canKeepLeading, isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findAllLeaders, findLeader } from '../../core/simulation/world.js';
import type { PersistentList } from '../../core/util/persistent-list.js';

/** What a crash has cost a server: its whole log, its term, or any data of its disk. */
export type DiskLossKind = 'log' | 'term' | 'data';

/** What happened in a part of a run, according to its record. Times in ms. */
export interface RunSummary {
  /** The leader at the start, if any, and then the winner of each election. */
  readonly leaders: readonly NodeId[];
  /** The elections that were started or won. Pre-votes do not count. */
  readonly elections: number;
  readonly wonElections: number;
  /** The total time without a working leader. It is null if deliveries by hand have stopped the clock meanwhile. */
  readonly leaderlessMs: number | null;
  readonly isLeaderlessAtEnd: boolean;
  /** The writes that a client saw confirmed. */
  readonly confirmed: number;
  /** The confirmed writes that no server has at the end. */
  readonly confirmedLost: number;
  /** The other writes that a leader stored, and that no server has at the end or that a commit has ruled out. */
  readonly unconfirmedLost: number;
  /** All servers that lost something in a crash. The kind is `data` if their losses differ. */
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
  const wins = since(end.feed).flatMap(({ fact }) => (fact.kind === 'became-leader' ? fact : []));
  const winners = wins.map(({ node }) => node);
  const starts = since(record.elections).flatMap(({ fact }) =>
    fact.kind === 'election-started' ? fact : [],
  );
  const allCalls = recentCalls(record.calls, Infinity);
  const calls = allCalls.filter(({ event }) => event > from.event);
  const unsent = since(record.calls.unsent).length;
  // A span with a delivery by hand has no duration, so it is unknown which span is the longest.
  const longest = (spans: readonly (readonly [EventTime, EventTime])[]): number | null => {
    const times = spans.flatMap((span) => durationBetween(...span, deliveries) ?? []);
    const isKnown = times.length > 0 && times.length === spans.length;
    return isKnown ? times.reduce((most, ms) => Math.max(most, ms)) : null;
  };
  return {
    leaders: [findLeader(start.before.world)?.id ?? [], winners].flat(),
    elections: countElections(starts, wins),
    wonElections: winners.length,
    leaderlessMs: sumLeaderlessTime(end, from, { at: to, event: world.events }),
    isLeaderlessAtEnd: record.leaderless.last()?.end === null,
    ...countLostWrites(allCalls, end),
    diskLoss: findDiskLoss(
      end,
      from.event,
      since(record.actions).map(({ fact }) => fact),
    ),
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

function sumLeaderlessTime(
  { record, deliveries }: Moment,
  from: EventTime,
  to: EventTime,
): number | null {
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

/** A write that a leader has stored. */
interface StoredWrite extends EntryPlace {
  readonly command: string;
}

const storedWriteOf = (call: ClientCall, entry: EntryPlace | null): readonly StoredWrite[] =>
  entry !== null && isWriteCall(call) ? [{ ...entry, command: call.request.command }] : [];

/** A server without a disk can lead the same term twice, so the term alone does not identify the entry. */
const hasEntry = (log: Log, { index, term, command }: StoredWrite): boolean =>
  log.has(index) && log.at(index).term === term && log.at(index).command === command;

function countLostWrites(
  calls: readonly ClientCall[],
  { record, safety, world }: Moment,
): Pick<RunSummary, 'confirmed' | 'confirmedLost' | 'unconfirmedLost'> {
  const answered = calls.filter((call) => statusOfCall(call) === 'answered');
  const confirmed = answered.flatMap((call) => storedWriteOf(call, call.entry));
  const unconfirmed = [
    ...calls.flatMap((call) =>
      statusOfCall(call) === 'answered' ? [] : storedWriteOf(call, call.entry),
    ),
    ...[...record.unanswered.stored].flatMap(({ call, entry }) => storedWriteOf(call, entry)),
  ];
  // A snapshot does not list its entries. If several were confirmed at one index, it is taken to have the last.
  const lastConfirmed = new Map(answered.map((call) => [call.entry?.index, call]));
  function isInSnapshot({ start, snapshot }: Log, { index, term, command }: StoredWrite): boolean {
    if (snapshot === null || index > start || snapshot.lastIncludedTerm < term) return false;
    const last = lastConfirmed.get(index);
    return last === undefined || (last.entry?.term === term && last.request.command === command);
  }
  const isGone = (write: StoredWrite): boolean =>
    !world.servers.some(({ node: { log } }) => hasEntry(log, write) || isInSnapshot(log, write));
  // After servers have lost their disks, a leader can still commit an entry that earlier commits had ruled out.
  const leader = findAllLeaders(world).find(({ node }) => canKeepLeading(world, node));
  const isRuledOut = (write: StoredWrite): boolean =>
    resultOfEntry(write, safety) === 'lost-write' &&
    !(leader !== undefined && hasEntry(leader.node.log, write));
  const lost = unconfirmed.filter((write) => isGone(write) || isRuledOut(write));
  return {
    confirmed: confirmed.length,
    confirmedLost: confirmed.filter(isGone).length,
    unconfirmedLost: new Set(lost.map(({ index, term, command }) => `${index} ${term} ${command}`))
      .size,
  };
}

/** Finds the servers whose disks lost something after an event. `actions` are those since that event. */
function findDiskLoss(
  { world, timeline }: Moment,
  event: number,
  actions: readonly Fact[],
): RunSummary['diskLoss'] {
  const losses = world.servers.flatMap(({ id }, i): readonly [NodeId, DiskLossKind][] => {
    const lost = actions.flatMap((fact) =>
      fact.kind === 'killed' && fact.node === id ? fact.loses : [],
    );
    if (lost.includes('log')) return [[id, 'log']];
    if (lost.includes('currentTerm')) return [[id, 'term']];
    // The facts of a wipe or a panic do not say what was lost. Unless the disk was empty, the server's term falls.
    const periods = [...timeline.lanes[i]!];
    const hasLostTerm = periods.some(
      (period, n) =>
        period.event > event && period.role === 'down' && period.term < (periods[n - 1]?.term ?? 0),
    );
    return hasLostTerm || lost.length > 0 ? [[id, 'data']] : [];
  });
  const [, kind] = losses[0] ?? [];
  if (kind === undefined) return null;
  return {
    kind: losses.every(([, other]) => other === kind) ? kind : 'data',
    nodes: losses.map(([id]) => id),
  };
}
