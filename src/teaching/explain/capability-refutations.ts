import { newVoters } from '../../core/raft/configuration.js';
import { inContact } from '../../core/raft/check-quorum.js';
import { isChanging } from '../../core/raft/members.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { holdersOf, votersBut } from '../../core/raft/quorum.js';
import type { World } from '../../core/simulation/world.js';
import { countsOf, isShort } from './counts.js';
import { termAtCommit } from './members/contact.js';
import type { BeyondDecided } from './capability-questions.js';
import type { Outcome } from './question.js';

type Plain =
  | 'too'
  | 'commits-in-order'
  | 'no-election-timer'
  | 'needs-votes'
  | 'read-changes-nothing'
  | 'has-own-commit'
  | 'no-own-commit'
  | 'no-open-change'
  | 'small-change'
  | 'only-single-server'
  | 'no-recent-leader'
  | 'only-higher-term'
  | 'invited';

/** The reasons that capabilities add against a predicted outcome. */
export type BeyondRefutation =
  | { readonly kind: Plain }
  | {
      readonly kind: 'still-in-log' | 'not-that-far' | 'nothing-after' | 'ends-differ';
      readonly index: number;
    }
  | { readonly kind: 'counts'; readonly count: number; readonly size: number }
  | {
      readonly kind: 'counts-both';
      readonly count: number;
      readonly size: number;
      readonly oldCount: number;
      readonly oldSize: number;
    };

const hasOwnCommit = (node: RaftNode) =>
  node.commitIndex > 0 && termAtCommit(node) === node.currentTerm;

/** Why a capability did not decide as predicted; null if the actual outcome already explains it. */
export function againstBeyond(
  question: BeyondDecided,
  before: World,
  node: RaftNode,
  said: Outcome,
): BeyondRefutation | null {
  const { decision, outcome, given, fact } = question;
  // Edited code can decide wrongly without a named bug.
  if ('despite' in fact) return null;
  switch (decision) {
    case 'noOp':
    case 'voterCopy':
    case 'jointCopy':
      if (said === 'commits-no-op') return { kind: 'commits-in-order' };
      return fact.kind === 'committed'
        ? null
        : shortfall(node, [...holdersOf(node, given.index), given.follower]);
    case 'jointVote': {
      const granted = [...(node.candidacy?.granted ?? []), ...(given.granted ? [given.voter] : [])];
      return outcome === 'leads' ? null : shortfall(node, granted);
    }
    case 'quorum': {
      if (said === 'starts-election') return { kind: 'no-election-timer' };
      return said === 'resigns' ? counted(node, votersBut(node, given.silent)) : null;
    }
    case 'takeOver':
      return said === 'leads-at-once' ? { kind: 'needs-votes' } : null;
    case 'read':
      if (said === 'logs-it') return { kind: 'read-changes-nothing' };
      return said === 'commits-first' && hasOwnCommit(node) ? { kind: 'has-own-commit' } : null;
    case 'confirmation': {
      if (outcome === 'answers') return null;
      const { askedAt, sentAt, follower } = given;
      const heard = [
        ...inContact(node, (at) => at >= askedAt),
        ...(sentAt >= askedAt ? [follower] : []),
      ];
      return shortfall(node, heard) ?? { kind: 'no-own-commit' };
    }
    case 'compacted':
      return fact.kind === 'next-index-lowered' && fact.nextIndex <= node.log.length
        ? { kind: 'still-in-log', index: fact.nextIndex }
        : null;
    case 'snapshot': {
      const index = given.lastIncludedIndex;
      if (said === 'ignores')
        return index > node.commitIndex ? { kind: 'not-that-far', index } : { kind: 'too' };
      return outcome === 'replaces-log'
        ? { kind: node.log.length > index ? 'ends-differ' : 'nothing-after', index }
        : null;
    }
    case 'change':
      return said === 'accepts' ? null : { kind: againstRefusal(before, node, given.voters, said) };
    case 'backup':
    case 'session':
    case 'configuration':
    case 'join':
    case 'learnerCopy':
      return null;
  }
}

function againstRefusal(
  { capabilities }: World,
  node: RaftNode,
  voters: readonly NodeId[],
  said: Outcome,
): Plain {
  if (said === 'under-way') return isChanging(node) ? 'too' : 'no-open-change';
  if (!capabilities.includes('single-server')) return 'only-single-server';
  if (said === 'no-commit-in-term') return hasOwnCommit(node) ? 'has-own-commit' : 'too';
  const now = newVoters(configurationOf(node));
  const moved = [...now, ...voters].filter((id) => now.includes(id) !== voters.includes(id));
  return moved.length > 1 ? 'too' : 'small-change';
}

const shortfall = (node: RaftNode, ids: readonly NodeId[]) =>
  countsOf(node, [...new Set(ids)]).some(isShort) ? counted(node, ids) : null;

function counted(node: RaftNode, ids: readonly NodeId[]): BeyondRefutation | null {
  const [last, old] = countsOf(node, [...new Set(ids)]).toReversed();
  if (last === undefined) return null;
  const { count, size } = last;
  return old === undefined
    ? { kind: 'counts', count, size }
    : { kind: 'counts-both', count, size, oldCount: old.count, oldSize: old.size };
}
