import type { NodeId } from '../../raft/node.js';
import type { SafetyCheckerState } from '../../safety/check-safety.js';
import type { Fact } from '../../simulation/facts.js';
import { findServer, type World } from '../../simulation/world.js';
import type { ClientCalls } from './client-calls.js';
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
import type { EventContext, StoryUpdate } from './event-context.js';
import type { StoredWrite, StuckWrites, WriteOutcome } from './outcome-types.js';

/** A write that is neither committed nor lost. A stuck write stays open, because it can still become either. */
export interface OpenWrite extends StoredWrite {
  readonly leader: NodeId;
  /** Why its leader cannot commit it for now, or null. */
  readonly stuckBy: MissingMajority | null;
}

/** Follows the clients' writes through an event. */
export function updateWrites(
  known: readonly OpenWrite[],
  { world, safety, calls }: EventContext,
  now: EventTime,
): StoryUpdate<OpenWrite> {
  const { facts } = world.event;
  const stored = facts.flatMap((fact) => storedWriteOf(fact, calls) ?? []);
  let open = stored.length === 0 ? known : [...known, ...stored];
  const ended: WriteOutcome[] = [];
  const end = (kind: WriteOutcome['kind'], leader: NodeId, writes: readonly OpenWrite[]): void => {
    if (writes.length > 0) ended.push({ kind, ...now, leader, writes });
  };
  const commit = facts.find((fact) => fact.kind === 'committed');
  if (commit !== undefined && open.length > 0) {
    const withResult = (result: WriteResult) =>
      open.filter((one) => resultOf(one, safety) === result);
    end('committed-write', commit.node, withResult('committed'));
    end(
      'lost-write',
      commit.node,
      withResult('lost').map((write) => withQualifier(write, safety)),
    );
    open = withResult('open');
  }
  const mayChange =
    stored.length > 0 ||
    world.event.kind === 'command' ||
    facts.some((fact) => isFaultOrRepair(fact) || factTrait(fact, 'story') === 'step-down');
  if (!mayChange) return { open, ended };
  const stuck = updateStuckWrites(open, world, safety, now);
  return { open: stuck.open, ended: [...ended, ...stuck.ended] };
}

/** Reports the writes that have just got stuck, or are now stuck for another reason. */
function updateStuckWrites(
  known: readonly OpenWrite[],
  world: World,
  safety: SafetyCheckerState,
  now: EventTime,
): StoryUpdate<OpenWrite> {
  const byLeader = new Map<NodeId, StuckWrites>();
  const open = known.map((write) => {
    const { leader } = write;
    const reason = findStuckReason(write, world);
    if (reason === write.stuckBy) return write;
    const writes = [...(byLeader.get(leader)?.writes ?? []), withQualifier(write, safety)];
    if (reason !== null)
      byLeader.set(leader, { kind: 'stuck-write', ...now, leader, writes, reason });
    return { ...write, stuckBy: reason };
  });
  return {
    open: open.every((one, i) => one === known[i]) ? known : open,
    ended: [...byLeader.values()],
  };
}

function withQualifier(write: OpenWrite, { stored }: SafetyCheckerState): OpenWrite {
  const qualifier = findEntryQualifier(stored, write.index, write);
  return qualifier === null ? write : { ...write, qualifier };
}

function storedWriteOf(fact: Fact, { open, ended }: ClientCalls): OpenWrite | null {
  if (fact.kind !== 'entry-stored' || fact.rule !== 'leaders-2') return null;
  const { node: leader, command, index, term } = fact;
  // A single server answers in the same event, so its call has already ended.
  const call = [ended.last(), ...open].findLast((one) => one?.request.command === command);
  if (call === undefined || call.isAutomatic || keyReadBy(command) !== null) return null;
  return { call: call.request.call, command, index, term, leader, stuckBy: null };
}

type WriteResult = 'committed' | 'lost' | 'open';

/** A write is lost if another entry is committed at its index, or an entry from a later term before its index. */
function resultOf({ index, term }: StoredWrite, { committed }: SafetyCheckerState): WriteResult {
  if (index <= committed.length)
    return committed.at(index).entry.term === term ? 'committed' : 'lost';
  return term < (committed.last()?.entry.term ?? 0) ? 'lost' : 'open';
}

function findStuckReason({ leader, index, term }: OpenWrite, world: World): MissingMajority | null {
  const server = findServer(world, leader);
  const isStuck =
    server?.status === 'up' &&
    server.node.leadership !== null &&
    server.node.currentTerm === term &&
    isMajorityOutOfReach(world, leader, { index });
  return isStuck ? missingMajorityOf(world, server.node) : null;
}
