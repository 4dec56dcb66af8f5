import type { RaftFact } from '../../core/raft/facts.js';
import { FIGURE_2_RULES, type Rules } from '../../core/raft/rules.js';
import type { StepResult } from '../../core/raft/step-context.js';
import type { TraceFieldName, TraceEventName, TraceStep } from '../traces/trace.js';
import type { StepComparison } from './step-comparison.js';
import { findDivergences } from './find-divergences.js';
import type { Divergence, RejectionFact } from './finding.js';
import {
  isSuccessOrVoteGranted,
  lastVoteAfterElectionEnded,
  withTraceNodeState,
  type KnownTraceNodeState,
} from './known-trace-node-state.js';
import { maxCommittableIndex } from './log-checks.js';
import {
  referenceStateIfRejected,
  wouldReferenceNodeAccept,
  stepReferenceNode,
} from './step-reference-node.js';
import { hasUnrecordedSnapshotInstall } from './snapshot-checks.js';

/** A step, with the state known before it. */
export interface TraceStepWithPriorState {
  readonly before: KnownTraceNodeState;
  readonly step: TraceStep;
}

const EVENTS_WITHOUT_MESSAGE: readonly TraceEventName[] = ['command', 'snapshot', 'other', 'stop'];

interface ComparisonResult {
  /** True if enough was known for the comparison. */
  readonly isJudged: boolean;
  readonly divergences: readonly Divergence[];
  /** The known state after the step. */
  readonly after: KnownTraceNodeState;
}

/** Compares a step with a node that follows these rules. */
export function buildStepComparison(
  context: TraceStepWithPriorState,
  recordedFields: ReadonlySet<TraceFieldName>,
  rules: Rules = FIGURE_2_RULES,
): ComparisonResult {
  const { before, step } = context;
  const { event, reply } = step;
  const outcome = stepReferenceNode(before, step, rules);
  const result = compareWith(outcome, context, recordedFields, rules);
  const { divergences } = result;
  const lacksReply = event === 'request' && reply === null;
  if (divergences.length === 0 || !lacksReply) return result;
  // No reply was recorded, and some implementations reject a request without replying. So also compare the step with a
  // rejection, and keep the result with fewer differences.
  const rejection = referenceStateIfRejected(before, step, rules);
  const ifRejected = compareWith(rejection, context, recordedFields, rules);
  return ifRejected.divergences.length <= divergences.length ? ifRejected : result;
}

function compareWith(
  outcome: StepResult | null,
  { before, step }: TraceStepWithPriorState,
  recordedFields: ReadonlySet<TraceFieldName>,
  rules: Rules,
): ComparisonResult {
  const { state } = step;
  const expected = outcome?.node ?? before.node;
  const actual = withTraceNodeState(expected, state);
  const comparison: StepComparison = {
    before,
    step,
    recordedState: state,
    previous: before.node,
    expected,
    actual,
    recordedFields,
    rules,
  };
  const isJudged = outcome !== null || EVENTS_WITHOUT_MESSAGE.includes(step.event);
  const divergences = divergencesOf(comparison, outcome, isJudged);
  const maxCommitIndex = Math.max(maxCommittableIndex(comparison), actual.commitIndex);
  const lateVote = lastVoteAfterElectionEnded(before, step, actual.currentTerm);
  // Update `firstSeenTerm` when the trace first reports the server's term, because the server may have been in that
  // term for a while.
  const firstSeenTerm =
    before.firstSeenTerm !== null && before.state.currentTerm === undefined
      ? actual.currentTerm
      : before.firstSeenTerm;
  const after = { node: actual, state, step, firstSeenTerm, maxCommitIndex, lateVote };
  return { isJudged, divergences, after };
}

/**
 * Returns a step's differences from correct Raft. A wrong reply is reported alone, because the rest of the step follows
 * from it.
 */
function divergencesOf(
  comparison: StepComparison,
  outcome: StepResult | null,
  isJudged: boolean,
): readonly Divergence[] {
  if (hasUnrecordedSnapshotInstall(comparison)) return [];
  const wrongReply = findWrongAcceptance(comparison, outcome) ?? findWithheldVote(comparison);
  if (wrongReply !== null) return [wrongReply];
  return isJudged ? findDivergences(comparison) : [];
}

/** Finds a request that the server accepted although correct Raft would reject it. */
function findWrongAcceptance(
  { step: { reply }, previous, recordedFields }: StepComparison,
  outcome: StepResult | null,
): Divergence | null {
  if (reply === null || outcome?.reply == null) return null;
  if (!isSuccessOrVoteGranted(reply) || isSuccessOrVoteGranted(outcome.reply)) return null;
  const refusal = outcome.facts.find(isRejection);
  // Do not judge by a leader's log if client commands are not recorded, because the log may have grown unseen.
  const dependsOnLog = refusal?.reason !== 'stale-term' && refusal?.reason !== 'already-voted';
  const isUnsure = dependsOnLog && previous.leadership !== null && !recordedFields.has('command');
  if (refusal === undefined || isUnsure) return null;
  return refusal.kind === 'vote-refused'
    ? { kind: 'vote-given', refusal }
    : { kind: 'entries-accepted', refusal };
}

/**
 * Detects a server that rejects the candidate it already voted for, while the term has no known leader (RequestVote,
 * rule 2).
 */
function findWithheldVote({ before, step, previous }: StepComparison): Divergence | null {
  const { event, request, reply } = step;
  if (event !== 'request' || request?.path !== '/request_vote' || reply === null) return null;
  const { candidateId: candidate, term } = request.body;
  const hasVote = before.state.votedFor === candidate && before.state.currentTerm === term;
  const isElectionOpen =
    previous.leaderId === null && before.firstSeenTerm !== term && before.state.log !== undefined;
  if (!hasVote || !isElectionOpen || isSuccessOrVoteGranted(reply)) return null;
  return wouldReferenceNodeAccept(before, step) ? { kind: 'vote-withheld', candidate, term } : null;
}

const isRejection = (fact: RaftFact): fact is RejectionFact<'vote-refused' | 'append-refused'> =>
  (fact.kind === 'vote-refused' && fact.rule.startsWith('request-vote')) ||
  fact.kind === 'append-refused';
