import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { keyReadBy, type ReadResult } from '../../core/history/read-results.js';
import { newestVoterSet } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import { doRequestsOverlap, isReplicating } from '../explain/leader-log.js';
import { findLastFact } from '../explain/recent-facts.js';
import {
  isMajorityOutOfReach,
  missingMajorityOf,
  type MissingMajority,
} from '../../core/history/majority-outlook.js';

type ReadFact = FactOfKind<'read-confirmed' | 'read-by-lease' | 'read-locally'>;

/** The result of a write, a read or a change of members. */
export type RequestResult =
  | {
      readonly kind: 'committed';
      readonly leader: NodeId;
      readonly command: string;
      readonly index: number;
      /** The command was the last of several that overlapped. */
      readonly isLastOfSeveral: boolean;
      /** True if Raft guarantees that the write cannot be lost. Bugs or lost disks may void that guarantee. */
      readonly isSafe: boolean;
    }
  | {
      readonly kind: 'read';
      readonly node: NodeId;
      readonly key: string;
      /** The kind of fact that allowed the reply, or null if a bug allowed it. */
      readonly by: ReadFact['kind'] | 'committed' | null;
      /** What the client got. It is null until the reply arrives, which takes time if a follower forwarded the read. */
      readonly result: ReadResult | null;
    }
  | {
      readonly kind: 'reconfigured';
      readonly leader: NodeId;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
      readonly majority: number;
    }
  /** The request went to a leader that cannot reach a majority. `key` is null for a write. */
  | {
      readonly kind: 'blocked';
      readonly leader: NodeId;
      readonly command: string;
      readonly index: number;
      readonly key: string | null;
      readonly reason: MissingMajority;
    };

/**
 * Returns the result of the latest request, or null if something else has happened since. Also returns null while
 * automatic requests or random faults are on.
 */
export function findRequestResult(moment: Moment): RequestResult | null {
  const { world } = moment;
  if (world.stream !== null || world.weather !== null) return null;
  const fact = findLastFact(moment, (one) => factTrait(one, 'episode') !== null)?.fact;
  if (fact?.kind === 'read-locally') return readOutcome(moment, fact);
  const node = fact && 'rule' in fact ? findServer(world, fact.node)?.node : undefined;
  if (node?.leadership == null) return null;
  switch (fact?.kind) {
    case 'entry-stored':
    case 'read-taken':
    case 'read-waits': {
      const { command } = fact;
      const reason = findMissingMajority(moment, node, fact);
      return (
        reason && {
          kind: 'blocked',
          leader: node.id,
          command,
          index: node.log.length,
          key: keyReadBy(command),
          reason,
        }
      );
    }
    case 'read-confirmed':
    case 'read-by-lease':
      return readOutcome(moment, fact);
    case 'committed':
      return commitOutcome(moment, node, fact);
    default:
      return null;
  }
}

/** Says why a request is stuck, if it is. The run's outcomes follow writes, but not reads. */
function findMissingMajority(
  { world, record }: Moment,
  leader: RaftNode,
  fact: FactOfKind<'entry-stored' | 'read-taken' | 'read-waits'>,
): MissingMajority | null {
  if (fact.kind === 'entry-stored' && keyReadBy(fact.command) === null)
    return (
      record.writes.find(
        (one) => one.leader === fact.node && one.index === fact.index && one.term === fact.term,
      )?.stuckBy ?? null
    );
  const goal = fact.kind === 'entry-stored' ? fact : leader.leadership?.beyond?.reads.at(-1);
  return isMajorityOutOfReach(world, leader.id, goal) ? missingMajorityOf(world, leader) : null;
}

function readOutcome(moment: Moment, fact: ReadFact): RequestResult {
  const key = keyReadBy(fact.command) ?? fact.command;
  const index = fact.kind === 'read-locally' ? fact.lastApplied : fact.readIndex;
  return {
    kind: 'read',
    node: fact.node,
    key,
    by: 'despite' in fact ? null : fact.kind,
    result: findReadResult(moment, fact, key, index),
  };
}

/**
 * Returns the first result for `key` that a client got after the fact `served`. A reply with a lower index than `index`
 * belongs to an earlier read.
 */
function findReadResult(
  moment: Moment,
  served: Fact,
  key: string,
  index: number,
): ReadResult | null {
  const { ended } = moment.record.calls;
  const servedIn = findLastFact(moment, (fact) => fact === served)?.event ?? 0;
  let first: ReadResult | null = null;
  for (let i = ended.length; i > 0 && ended.at(i).end.event >= servedIn; i--) {
    const {
      request,
      end: { answer },
    } = ended.at(i);
    if (keyReadBy(request.command) === key && 'index' in answer && answer.index >= index)
      first = { key, value: answer.result, index: answer.index };
  }
  return first;
}

/** Returns a leader's last entry, if it is from the leader's term. */
function lastOwnEntry(
  moment: Moment,
  { id, log, currentTerm }: RaftNode,
): { index: number; command: string; isConfiguration: boolean } | null {
  // Check the facts first, because the entry may be in a snapshot by now. Fall back to the log for an entry that
  // existed when the run began.
  const fact = findLastFact(moment, (one) => one.kind === 'entry-stored' && one.node === id)?.fact;
  if (fact?.kind === 'entry-stored')
    return fact.term === currentTerm ? { ...fact, isConfiguration: fact.rule === 'members' } : null;
  const entry = log.last();
  return entry?.term === currentTerm
    ? { ...entry, index: log.length, isConfiguration: entry.configuration !== undefined }
    : null;
}

/** Returns the leader, if the last thing that happened to the cluster was the commit of its no-op. */
export function findNoOpCommitter(moment: Moment): NodeId | null {
  const fact = findLastFact(moment, (one) => factTrait(one, 'episode') !== null)?.fact;
  const leader = findLeader(moment.world)?.node;
  if (fact?.kind !== 'committed' || fact.node !== leader?.id || moment.world.stream !== null)
    return null;
  const entry = lastOwnEntry(moment, leader);
  return entry?.index === fact.to && entry.command === '' ? leader.id : null;
}

function commitOutcome(
  moment: Moment,
  node: RaftNode,
  commit: FactOfKind<'committed'>,
): RequestResult | null {
  const { from, to } = commit;
  const { id: leader, log, leadership } = node;
  if (isReplicating(node) || leadership?.beyond?.catchUp !== undefined) return null;
  const stored = lastOwnEntry(moment, node);
  if (stored?.index !== to || stored.command === '') return null;
  const configuredAt = log.configured?.index ?? 0;
  if (stored.isConfiguration || (configuredAt > from && log.has(configuredAt))) {
    const configuration = configurationOf(node);
    // Report no result while the configuration is still joint. A leader that is handing over leaves the rest of the
    // change to its successor.
    if (configuration.voters.length > 1) return null;
    const voters = newestVoterSet(configuration);
    return {
      kind: 'reconfigured',
      leader,
      voters,
      majority: FIGURE_2_RULES.majority(voters.length),
      learners: configuration.learners,
    };
  }
  const { command } = stored;
  const key = keyReadBy(command);
  return key === null
    ? {
        kind: 'committed',
        leader,
        command,
        index: to,
        isLastOfSeveral: doRequestsOverlap(moment, node),
        isSafe: areCommitsSafe(moment),
      }
    : {
        kind: 'read',
        node: leader,
        key,
        by: 'committed',
        result: findReadResult(moment, commit, key, to),
      };
}
