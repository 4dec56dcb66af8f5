/*
 * Follows the clients' writes. A leader commits its writes in order, and if one of them is stuck, so are the later ones.
 * An event therefore looks only at the writes that it changes, however many are open.
 */
import type { NodeId } from '../../raft/node.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { findServer, type World } from '../../simulation/world.js';
import { binarySearch } from '../../util/binary-search.js';
import { PersistentList } from '../../util/persistent-list.js';
import type { SafetyCheckerState } from '../../safety/check-safety.js';
import { findEntryQualifier } from '../equal-commands.js';
import type { EventTime } from '../event-age.js';
import { factTrait } from '../fact-traits.js';
import { isFaultOrRepair } from '../fault-facts.js';
import {
  isMajorityOutOfReach,
  missingMajorityOf,
  type MissingMajority,
} from '../majority-outlook.js';
import { keyReadBy } from '../read-results.js';
import { findCallWith, type EntryPlace } from './client-calls.js';
import { startOfRequest, type EventContext, type ItemUpdate } from './event-context.js';
import type { RunOutcome, StoredWrite } from './outcome-types.js';

/** The writes of one leader's term, of which at least one is neither committed nor lost. Positions count from 1. */
export interface WriteQueue {
  readonly leader: NodeId;
  readonly term: number;
  readonly writes: PersistentList<StoredWrite>;
  /** The position of the first open write. */
  readonly openFrom: number;
  /** The first write that the leader cannot commit for now. A stuck write stays open, because a fault can end. */
  readonly stuck: { readonly from: number; readonly reason: MissingMajority } | null;
}

export function updateWrites(
  known: readonly WriteQueue[],
  context: EventContext,
  now: EventTime,
): ItemUpdate<WriteQueue> {
  const { facts } = context.world.event;
  const ended: RunOutcome[] = [];
  let open = known;
  for (const fact of facts)
    if (fact.kind === 'entry-stored' && fact.rule === 'leaders-2')
      open = withWrite(open, fact, context, now);
  const hasStored = open !== known;
  const commit = facts.find((fact) => fact.kind === 'committed');
  if (commit !== undefined) {
    const settled = { 'committed-write': [] as StoredWrite[], 'lost-write': [] as StoredWrite[] };
    if (open.length > 0)
      open = open.flatMap((queue) => withoutSettledWrites(queue, commit, context, settled) ?? []);
    if (!settled['committed-write'].some(({ index }) => index === commit.to))
      settled['committed-write'].push(...listUnseenWrites(commit, context.world, now));
    for (const kind of ['lost-write', 'committed-write'] as const) {
      const writes = settled[kind].toSorted((a, b) => a.start.event - b.start.event);
      if (writes.length > 0) ended.push({ kind, ...now, leader: commit.node, writes });
    }
  }
  const isReachChanged = open.length > 0 && mayChangeReach(context.world);
  if (!hasStored && !isReachChanged) return { open, ended };
  const updated = open.map((queue) => {
    const stuck = (isReachChanged ? null : queue.stuck) ?? findStuckWrites(queue, context.world);
    const writes = listNewlyStuck(queue, stuck, known).map((one) => withQualifier(one, context));
    if (stuck !== null && writes.length > 0)
      ended.push({
        kind: 'stuck-write',
        ...now,
        leader: queue.leader,
        writes,
        reason: stuck.reason,
      });
    return stuck === queue.stuck ? queue : { ...queue, stuck };
  });
  return { open: updated.every((one, i) => one === open[i]) ? open : updated, ended };
}

const isInTerm = (a: Pick<WriteQueue, 'leader' | 'term'>, b: WriteQueue): boolean =>
  a.leader === b.leader && a.term === b.term;

function withWrite(
  queues: readonly WriteQueue[],
  fact: FactOfKind<'entry-stored'>,
  { calls, world }: EventContext,
  now: EventTime,
): readonly WriteQueue[] {
  const { node: leader, command, index, term } = fact;
  const call = findCallWith(calls, command, now);
  if (keyReadBy(command) !== null || (call?.isAutomatic ?? world.stream !== null)) return queues;
  // After a bug or a lost disk, a leader can use an index of its term again.
  const i = queues.findLastIndex(
    (one) => isInTerm({ leader, term }, one) && one.writes.last()!.index < index,
  );
  const queue = queues[i] ?? {
    leader,
    term,
    writes: PersistentList.empty,
    openFrom: 1,
    stuck: null,
  };
  const start = startOfRequest(call, fact, now);
  const write = {
    start,
    command,
    index,
    term,
    isOverlapping: i >= 0,
  };
  const longer = { ...queue, writes: queue.writes.append(write) };
  return i < 0 ? [...queues, longer] : queues.with(i, longer);
}

export type WriteResult = 'committed-write' | 'lost-write';

/** Moves the writes that a commit decides into `settled`. Returns null if no open write remains. */
function withoutSettledWrites(
  queue: WriteQueue,
  commit: FactOfKind<'committed'>,
  context: EventContext,
  settled: Record<WriteResult, StoredWrite[]>,
): WriteQueue | null {
  for (let openFrom = queue.openFrom; openFrom <= queue.writes.length; openFrom++) {
    const write = queue.writes.at(openFrom);
    const result = resultOf(write, commit, context);
    if (result === null) return openFrom === queue.openFrom ? queue : { ...queue, openFrom };
    settled[result].push(result === 'lost-write' ? withQualifier(write, context) : write);
  }
  return null;
}

/** Says whether an entry is decided. It is lost if another is committed at its index, or one from a later term before it. */
export function resultOfEntry(
  { index, term }: EntryPlace,
  { committed }: SafetyCheckerState,
): WriteResult | null {
  if (index <= committed.length)
    return committed.at(index).entry.term === term ? 'committed-write' : 'lost-write';
  return term < (committed.last()?.entry.term ?? 0) ? 'lost-write' : null;
}

function resultOf(
  { index, term, command }: StoredWrite,
  commit: FactOfKind<'committed'>,
  { world, safety }: EventContext,
): WriteResult | null {
  const result = resultOfEntry({ index, term }, safety);
  // After a bug or a lost disk, two commands can have the same index and term.
  if (result === 'committed-write' && safety.committed.at(index).entry.command !== command)
    return 'lost-write';
  if (result !== null) return result;
  // A recording has no list of committed entries, so only the leader's own log can tell.
  const log = findServer(world, commit.node)?.node.log;
  const isCommitted = index <= commit.to && log?.has(index) && log.at(index).term === term;
  return isCommitted ? 'committed-write' : null;
}

/** Lists a commit's last entry if it is a write of the leader's term. It was stored before the run began, or unobserved. */
function listUnseenWrites(
  commit: FactOfKind<'committed'>,
  world: World,
  now: EventTime,
): readonly StoredWrite[] {
  const node = findServer(world, commit.node)?.node;
  if (world.stream !== null || !node?.log.has(commit.to)) return [];
  const { command, term, configuration } = node.log.at(commit.to);
  const isWrite = command !== '' && configuration === undefined && keyReadBy(command) === null;
  const start = { ...now, fact: commit };
  return isWrite && term === node.currentTerm
    ? [{ start, command, index: commit.to, term, isOverlapping: false }]
    : [];
}

const endsLeadership = (fact: Fact): boolean => factTrait(fact, 'story') === 'step-down';

const mayChangeReach = ({ event }: World): boolean =>
  (event.kind === 'command' && event.command.do !== 'request') ||
  event.facts.some((fact) => isFaultOrRepair(fact) || endsLeadership(fact));

function findStuckWrites(
  { leader, term, writes, openFrom }: WriteQueue,
  world: World,
): WriteQueue['stuck'] {
  const server = findServer(world, leader);
  const isLeading =
    server?.status === 'up' && server.node.leadership !== null && server.node.currentTerm === term;
  const isStuck = (position: number): boolean =>
    isMajorityOutOfReach(world, leader, writes.at(position));
  if (!isLeading || !isStuck(writes.length)) return null;
  const from = binarySearch(openFrom, writes.length, isStuck);
  return { from, reason: missingMajorityOf(world, server.node) };
}

/** Lists the writes that have just got stuck, or are now stuck for another reason. */
function listNewlyStuck(
  queue: WriteQueue,
  stuck: WriteQueue['stuck'],
  known: readonly WriteQueue[],
): readonly StoredWrite[] {
  if (stuck === null) return [];
  const { writes } = queue;
  if (queue.stuck?.reason !== stuck.reason) return writes.slice(stuck.from);
  const knownCount = known.findLast((one) => isInTerm(queue, one))?.writes.length ?? 0;
  return [...writes.slice(stuck.from, queue.stuck.from - 1), ...writes.slice(knownCount + 1)];
}

function withQualifier(write: StoredWrite, { safety }: EventContext): StoredWrite {
  const qualifier = findEntryQualifier(safety.stored, write.index, write);
  return qualifier === null ? write : { ...write, qualifier };
}
