import { nodesConfirmingRead } from '../../../core/raft/follower-contact.js';
import { type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { nodesWithEntry, votersExcept } from '../../../core/raft/quorum.js';
import type { World } from '../../../core/simulation/world.js';
import { tallyPerVoterSet, isShortOfMajority } from '../voter-tallies.js';
import { termAtCommitIndex } from '../members/leader-quorum-contact.js';
import type { CapabilityDecision } from './capability-predictions.js';
import type { DecisionOutcome } from './prediction-question.js';

type SimpleRefutationKind =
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

/** The reasons why a user's prediction was wrong, for decisions that involve a capability such as snapshots. */
export type CapabilityRefutation =
  | { readonly kind: SimpleRefutationKind }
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

const hasCommitInTerm = (node: RaftNode) =>
  node.commitIndex > 0 && termAtCommitIndex(node) === node.currentTerm;

/** Why a capability did not decide as predicted; null if the actual outcome already explains it. */
export function refuteCapabilityPrediction(
  question: CapabilityDecision,
  before: World,
  node: RaftNode,
  predicted: DecisionOutcome,
): CapabilityRefutation | null {
  const { decision, outcome, given, fact } = question;
  // Give no reason if the node broke a rule. User-edited code can do that even when no named bug is enabled.
  if ('despite' in fact) return null;
  switch (decision) {
    case 'noOp':
    case 'voterCopy':
    case 'jointCopy':
      if (predicted === 'commits-no-op') return { kind: 'commits-in-order' };
      return fact.kind === 'committed'
        ? null
        : tallyIfNoMajority(node, [...nodesWithEntry(node, given.index), given.follower]);
    case 'jointVote': {
      const granted = [...(node.candidacy?.granted ?? []), ...(given.granted ? [given.voter] : [])];
      return outcome === 'leads' ? null : tallyIfNoMajority(node, granted);
    }
    case 'quorum': {
      if (predicted === 'starts-election') return { kind: 'no-election-timer' };
      return predicted === 'steps-down'
        ? tallyRefutation(node, votersExcept(node, given.silent))
        : null;
    }
    case 'takeOver':
      return predicted === 'leads-at-once' ? { kind: 'needs-votes' } : null;
    case 'read':
      if (predicted === 'logs-it') return { kind: 'read-changes-nothing' };
      return predicted === 'commits-first' && hasCommitInTerm(node)
        ? { kind: 'has-own-commit' }
        : null;
    case 'confirmation': {
      if (outcome === 'answers') return null;
      const [read] = node.leadership?.beyond?.reads ?? [];
      const confirmedBy = [
        ...(read ? nodesConfirmingRead(node, read) : []),
        ...(given.isSentAfterRead ? [given.follower] : []),
      ];
      return tallyIfNoMajority(node, confirmedBy) ?? { kind: 'no-own-commit' };
    }
    case 'compacted':
      return fact.kind === 'next-index-lowered' && fact.nextIndex <= node.log.length
        ? { kind: 'still-in-log', index: fact.nextIndex }
        : null;
    case 'snapshot': {
      const index = given.lastIncludedIndex;
      if (predicted === 'ignores') return { kind: 'not-that-far', index };
      return outcome === 'replaces-log'
        ? { kind: node.log.length > index ? 'ends-differ' : 'nothing-after', index }
        : null;
    }
    case 'change':
      return predicted === 'accepts' ? null : { kind: refuteChangeRejection(before, predicted) };
    case 'backup':
    case 'session':
    case 'configuration':
    case 'join':
    case 'learnerCopy':
      return null;
  }
}

function refuteChangeRejection(
  { capabilities }: World,
  predicted: DecisionOutcome,
): SimpleRefutationKind {
  if (predicted === 'under-way') return 'no-open-change';
  if (!capabilities.includes('single-server')) return 'only-single-server';
  return predicted === 'no-commit-in-term' ? 'has-own-commit' : 'small-change';
}

const tallyIfNoMajority = (node: RaftNode, ids: readonly NodeId[]) =>
  tallyPerVoterSet(node, [...new Set(ids)]).some(isShortOfMajority)
    ? tallyRefutation(node, ids)
    : null;

function tallyRefutation(node: RaftNode, ids: readonly NodeId[]): CapabilityRefutation | null {
  const [last, old] = tallyPerVoterSet(node, [...new Set(ids)]).toReversed();
  if (last === undefined) return null;
  const { count, size } = last;
  return old === undefined
    ? { kind: 'counts', count, size }
    : { kind: 'counts-both', count, size, oldCount: old.count, oldSize: old.size };
}
