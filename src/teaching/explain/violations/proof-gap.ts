import type { NodeId } from '../../../core/raft/node.js';
import type { SafetyViolation } from '../../../core/safety/check-safety.js';
import type { ViolationEvidence } from './violation-evidence.js';
import type { ViolationProof } from './violation-proof.js';
import { stepLacksMajority, crashLosesEntries, type EvidenceStep } from './evidence-steps.js';

/** The part of the paper's argument for a property that does not hold in a run. */
export type ProofGap =
  /** Two majorities share these nodes, and each of them voted twice in the term. */
  | { readonly kind: 'voted-twice'; readonly nodes: readonly NodeId[] }
  /** Two majorities share these nodes, but one of their votes was from an earlier term. */
  | { readonly kind: 'counted-late'; readonly nodes: readonly NodeId[] }
  /** A node was elected without a majority. */
  | {
      readonly kind: 'too-few-voters';
      readonly node: NodeId;
      readonly voters: number;
      readonly size: number;
    }
  /** An entry was committed without a majority of copies. */
  | {
      readonly kind: 'too-few-copies';
      readonly node: NodeId;
      readonly copies: number;
      readonly size: number;
    }
  /** An entry from an earlier term was committed by counting copies. */
  | { readonly kind: 'old-term'; readonly node: NodeId }
  /** Nodes had a committed entry and lost it. */
  | { readonly kind: 'lost'; readonly nodes: readonly NodeId[] }
  /** Nodes had a committed entry and voted for a candidate without it. */
  | { readonly kind: 'voted-behind'; readonly nodes: readonly NodeId[] }
  /** With changing members: a node won or committed without the majorities of its own configuration. */
  | { readonly kind: 'miscounted'; readonly node: NodeId }
  /** Two nodes each had a majority, but of different voters. */
  | { readonly kind: 'other-voters'; readonly nodes: readonly NodeId[] }
  /** A leader answered a read without confirming its leadership, or before its first commit. */
  | { readonly kind: 'by-lease' | 'unconfirmed' | 'read-early'; readonly node: NodeId }
  /** These nodes helped to elect a new leader during the lease of `node`, because their timers were forced. */
  | { readonly kind: 'lease-cut-short'; readonly node: NodeId; readonly nodes: readonly NodeId[] }
  /** The entries were the same, but the states differ. */
  | { readonly kind: 'other-state' }
  /** No specific gap was found, so only the violated property is stated. */
  | { readonly kind: 'plain' };

type StepOfKind<K extends EvidenceStep['kind']> = Extract<EvidenceStep, { kind: K }>;

/** Compares the evidence with the paper's argument for the property. */
export function findProofGap(
  { property, nodes, differs }: SafetyViolation,
  proof: ViolationProof | null,
  evidence: readonly ViolationEvidence[],
): ProofGap {
  const wrong = evidence.filter((one) => one.wrong).map(({ step }) => step);
  if (property === 'fresh-reads') return findReadGap(evidence);
  if (differs !== undefined) return { kind: 'other-state' };
  const miscounted = wrong
    .flatMap((step) => ('fact' in step ? (step.fact ?? []) : []))
    .find((fact) => 'despite' in fact && fact.despite === 'too-few');
  if (miscounted !== undefined) return { kind: 'miscounted', node: miscounted.node };
  if (proof?.kind === 'majorities') return findElectionGap(proof, evidence);
  if (property !== 'leader-completeness') return { kind: 'plain' };
  const commit = wrong.find((step): step is StepOfKind<'commit'> => step.kind === 'commit');
  if (commit !== undefined) {
    const { node, copies } = commit;
    return stepLacksMajority(commit)
      ? { kind: 'too-few-copies', node, copies, size: commit.nodes }
      : { kind: 'old-term', node };
  }
  const losers = wrong.flatMap((step) =>
    step.kind === 'loss' || (step.kind === 'crash' && crashLosesEntries(step)) ? step.node : [],
  );
  if (losers.length > 0) return { kind: 'lost', nodes: losers };
  const voters = wrong.flatMap((step) =>
    step.kind === 'vote' && step.candidate === nodes[1] ? step.node : [],
  );
  return voters.length > 0
    ? { kind: 'voted-behind', nodes: voters }
    : findConfigurationGap(nodes, evidence);
}

function findElectionGap(
  { term, majorities, shared }: Extract<ViolationProof, { kind: 'majorities' }>,
  evidence: readonly ViolationEvidence[],
): ProofGap {
  const steps = evidence.map(({ step }) => step);
  const votes = steps.filter((step): step is StepOfKind<'vote'> => step.kind === 'vote');
  // Include each leader's vote for itself when looking for nodes that voted twice.
  const leaders = majorities.map(({ leader }) => leader);
  const doubleVoters = shared.filter((node) => {
    const ownVotes = votes.filter((vote) => vote.node === node && vote.term === term);
    const candidates = [
      ...ownVotes.map(({ candidate }) => candidate),
      ...leaders.filter((one) => one === node),
    ];
    return new Set(candidates).size > 1 || ownVotes.some(({ before }) => before !== null);
  });
  if (doubleVoters.length > 0) return { kind: 'voted-twice', nodes: doubleVoters };
  const minorityLeader = steps.find(
    (step): step is StepOfKind<'leader'> => step.kind === 'leader' && stepLacksMajority(step),
  );
  if (minorityLeader !== undefined)
    return {
      kind: 'too-few-voters',
      node: minorityLeader.node,
      voters: minorityLeader.voters,
      size: minorityLeader.nodes,
    };
  if (shared.length === 0) return findConfigurationGap(leaders, evidence);
  const lateVoters = shared.filter((node) =>
    votes.some((vote) => vote.node === node && vote.term < term),
  );
  return lateVoters.length > 0 ? { kind: 'counted-late', nodes: lateVoters } : { kind: 'plain' };
}

function findReadGap(evidence: readonly ViolationEvidence[]): ProofGap {
  const fact = evidence
    .flatMap(({ step }) => (step.kind === 'capability' ? [step.fact] : []))
    .find((one) => one.kind === 'read-by-lease' || one.kind === 'read-confirmed');
  if (fact === undefined) return { kind: 'plain' };
  const { node, despite } = fact;
  if (despite === 'no-commit-in-term') return { kind: 'read-early', node };
  const nodes = evidence.flatMap(({ step }) => (step.kind === 'timeout' ? step.node : []));
  if (nodes.length > 0) return { kind: 'lease-cut-short', node, nodes };
  if (fact.kind === 'read-by-lease') return { kind: 'by-lease', node };
  return despite === undefined ? { kind: 'plain' } : { kind: 'unconfirmed', node };
}

/** Blames a configuration that correct Raft would not have appended. */
function findConfigurationGap(
  nodes: readonly NodeId[],
  evidence: readonly ViolationEvidence[],
): ProofGap {
  const isChanged = evidence.some(
    ({ step, wrong }) => wrong && step.kind === 'capability' && step.fact.kind === 'configured',
  );
  return isChanged ? { kind: 'other-voters', nodes } : { kind: 'plain' };
}
