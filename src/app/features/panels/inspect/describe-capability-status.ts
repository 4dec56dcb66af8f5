import {
  leaderQuorumContact,
  termAtCommitIndex,
} from '../../../../teaching/explain/members/leader-quorum-contact.js';
import type { NodeInspectorWords } from '../../../../i18n/en/node-inspector.js';
import { isPreCandidate, type PendingRead, type RaftNode } from '../../../../core/raft/node.js';
import { hasGivenUpLease } from '../../../../core/raft/lease.js';
import { rulesOf, type World } from '../../../../core/simulation/world.js';
import { remainingTimerMs } from '../../../diagrams/stage/timer-display.js';

export type CapabilityStatusTexts = Readonly<
  Record<'preVote' | 'transfer' | 'heard' | 'lease' | 'noOp', string | null>
>;

/** The sentences about a node's capabilities at a time in ms; null for those that do not apply. */
export function describeCapabilityStatus(
  words: NodeInspectorWords,
  world: World,
  node: RaftNode,
  time: number,
): CapabilityStatusTexts {
  const { currentTerm, leadership } = node;
  const transfer = leadership?.beyond?.transfer ?? null;
  const contact = leaderQuorumContact(world, node, time);
  const { majority = null, lease = null } = contact ?? {};
  return {
    preVote: isPreCandidate(node) ? words.preVote.asks(currentTerm + 1, currentTerm) : null,
    transfer:
      transfer &&
      words.transfer.to(transfer.to, remainingTimerMs({ deadline: transfer.until }, time)),
    heard:
      contact &&
      (majority ? words.contact.heard(majority.ids, Math.ceil(majority.ago)) : words.contact.never),
    lease:
      lease &&
      (hasGivenUpLease(node, rulesOf(world, node.id))
        ? words.contact.leaseGivenUp
        : words.contact.lease(Math.ceil(lease.left))),
    noOp: leadership && world.capabilities.includes('no-op') ? describeNoOp(words, node) : null,
  };
}

function describeNoOp({ noOp }: NodeInspectorWords, node: RaftNode): string {
  const { commitIndex, currentTerm } = node;
  const hasCommittedInTerm = commitIndex > 0 && termAtCommitIndex(node) === currentTerm;
  return hasCommittedInTerm ? noOp.done(commitIndex) : noOp.open(commitIndex);
}

export const describePendingRead = (
  words: NodeInspectorWords,
  { readIndex }: PendingRead,
): string => (readIndex === null ? words.reads.unknown : `readIndex ${readIndex}`);

export function describeSnapshotStorage(
  words: NodeInspectorWords,
  world: World,
  node: RaftNode,
): string {
  if (node.log.snapshot === null) return words.snapshot.none;
  const afterRestart = rulesOf(world, node.id).stateAfterCrash(node);
  return afterRestart.log.snapshot === null ? words.persistentMemory : words.snapshot.note;
}
