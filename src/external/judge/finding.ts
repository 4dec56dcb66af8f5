import { PAPER_SECTION_BY_RULE, type RaftFact, type RuleId } from '../../core/raft/facts.js';
import type { LastLogIndexAndTerm } from '../../core/raft/rules.js';
import type { NodeId } from '../../core/raft/node.js';
import type { TraceRpcRequest, TraceStep } from '../traces/trace.js';
import type { TraceViolation, JudgedProperty } from './violation.js';

/**
 * The severities, worst first: `promise` can violate a safety property, `time` only delays progress, and `remark` is
 * allowed but unusual. The values appear in the judge's JSON.
 */
export const FINDING_SEVERITIES = ['promise', 'time', 'remark'] as const;

export type FindingSeverity = (typeof FINDING_SEVERITIES)[number];

/** Parts of Figure 2 that are not numbered rules: its box about persistent state, and the results of the RPCs. */
export type UnnumberedRuleId = 'persistent-state' | 'rpc-results';

export type JudgedRuleId = RuleId | UnnumberedRuleId;

const isUnnumberedRule = (rule: JudgedRuleId): rule is UnnumberedRuleId =>
  rule === 'persistent-state' || rule === 'rpc-results';

/** A rejection by the rules of Figure 2. */
export type RejectionFact<Kind extends RaftFact['kind']> = Exclude<
  Extract<RaftFact, { kind: Kind }>,
  { rule: 'check-quorum' | 'learners' }
>;

/** A deviation from correct Raft, with the deciding values. */
export type Divergence =
  // Replies
  /** The server accepted a request that correct Raft would reject. `refusal` gives the reason. */
  | { readonly kind: 'vote-given'; readonly refusal: RejectionFact<'vote-refused'> }
  | { readonly kind: 'entries-accepted'; readonly refusal: RejectionFact<'append-refused'> }
  /** The server rejected the candidate that it had voted for. */
  | { readonly kind: 'vote-withheld'; readonly candidate: NodeId; readonly term: number }
  /** The reply's term is lower than the server's term at the time. */
  | { readonly kind: 'reply-term-outdated'; readonly said: number; readonly term: number }
  /**
   * The server sent a blank reply. `missingIndex` is the request's prevLogIndex if the log ends before it, which is a
   * likely cause of a panic.
   */
  | { readonly kind: 'reply-empty'; readonly term: number; readonly missingIndex: number | null }
  | { readonly kind: 'panicked'; readonly missingIndex: number | null }
  // Actions that are due, but that the servers keep failing to take
  | { readonly kind: 'vote-denied'; readonly candidate: NodeId; readonly term: number }
  | { readonly kind: 'voter-unasked'; readonly voter: NodeId; readonly term: number }
  | { readonly kind: 'majority-unused'; readonly term: number }
  | { readonly kind: 'candidacy-dropped'; readonly term: number }
  | { readonly kind: 'election-overdue'; readonly lateMs: number }
  /** A candidate starts the next election at once, because it has not reset its timer. */
  | { readonly kind: 'election-hurried' }
  | { readonly kind: 'entries-unsent'; readonly follower: NodeId; readonly index: number }
  | { readonly kind: 'leader-commit-overdue'; readonly index: number; readonly commitIndex: number }
  | {
      readonly kind: 'follower-commit-overdue';
      readonly index: number;
      readonly commitIndex: number;
    }
  | {
      readonly kind: 'commit-unsent';
      readonly follower: NodeId;
      readonly leaderCommit: number;
      readonly commitIndex: number;
    }
  | { readonly kind: 'apply-overdue'; readonly lastApplied: number; readonly commitIndex: number }
  // Terms and votes
  | { readonly kind: 'term-lowered'; readonly from: number; readonly to: number }
  | { readonly kind: 'term-ignored'; readonly heard: number; readonly term: number }
  | { readonly kind: 'role-kept'; readonly role: 'candidate' | 'leader'; readonly term: number }
  | { readonly kind: 'vote-unnoted'; readonly candidate: NodeId; readonly votedFor: NodeId | null }
  | {
      readonly kind: 'vote-changed';
      readonly term: number;
      readonly from: NodeId;
      readonly to: NodeId | null;
    }
  | { readonly kind: 'vote-kept'; readonly term: number; readonly votedFor: NodeId }
  /** The server rejects a candidate, but records it as its vote. */
  | { readonly kind: 'vote-wasted'; readonly candidate: NodeId; readonly term: number }
  /** No message explains the server's new term. `log-unexplained` says the same about a change to its log. */
  | {
      readonly kind: 'term-unexplained';
      readonly before: number;
      readonly since: TraceStep;
      readonly explained: number;
      readonly term: number;
    }
  | { readonly kind: 'log-unexplained'; readonly index: number; readonly since: TraceStep }
  // Elections
  | { readonly kind: 'term-reused'; readonly term: number }
  | {
      readonly kind: 'elected-by-few';
      readonly term: number;
      readonly votes: readonly NodeId[];
      readonly needed: number;
      /** The voter whose vote from an earlier term decided the election. */
      readonly late: { readonly voter: NodeId; readonly term: number } | null;
    }
  | { readonly kind: 'candidate-goes-on'; readonly leader: NodeId; readonly term: number }
  /** A leader steps down or starts an election in its own term, although a majority has just replied. */
  | { readonly kind: 'leadership-dropped'; readonly term: number }
  // Timers
  | { readonly kind: 'timer-restarted'; readonly by: NodeId; readonly term: number }
  | { readonly kind: 'timer-not-restarted'; readonly why: 'vote' | 'leader' | 'stepped-down' }
  // Logs
  | { readonly kind: 'entries-lost'; readonly from: number; readonly to: number }
  | {
      readonly kind: 'conflict-kept';
      readonly index: number;
      readonly ownTerm: number;
      /** The first index at which the request has a different entry. */
      readonly conflict: number;
    }
  | { readonly kind: 'entries-unstored'; readonly index: number; readonly last: number }
  | { readonly kind: 'entries-foreign'; readonly index: number; readonly term: number }
  | { readonly kind: 'log-rewritten'; readonly index: number; readonly term: number }
  | {
      readonly kind: 'entry-misdated';
      readonly index: number;
      readonly entryTerm: number;
      readonly term: number;
    }
  | { readonly kind: 'command-taken'; readonly index: number }
  // Snapshots, each with its last index
  | {
      readonly kind: 'snapshot-deletes';
      readonly index: number;
      readonly from: number;
      readonly to: number;
    }
  | { readonly kind: 'snapshot-keeps'; readonly index: number }
  | { readonly kind: 'snapshot-uncommitted'; readonly index: number; readonly commitIndex: number }
  | {
      readonly kind: 'snapshot-behind-applied';
      readonly index: number;
      readonly lastApplied: number;
    }
  // Commitment
  | { readonly kind: 'committed-beyond'; readonly to: number; readonly allowed: number }
  | {
      readonly kind: 'committed-by-few';
      readonly index: number;
      readonly copies: number;
      readonly needed: number;
    }
  | {
      readonly kind: 'committed-old-term';
      readonly index: number;
      readonly entryTerm: number;
      readonly term: number;
    }
  | { readonly kind: 'commit-lowered'; readonly from: number; readonly to: number }
  /** The server lowers commitIndex by following AppendEntries rule 5 to the letter. */
  | { readonly kind: 'commit-lowered-by-rule'; readonly from: number; readonly to: number }
  | { readonly kind: 'applied-beyond'; readonly lastApplied: number; readonly commitIndex: number }
  // Leaders
  | {
      readonly kind: 'matched-beyond';
      readonly follower: NodeId;
      readonly matchIndex: number;
      readonly proven: number;
      /** The term of the request whose reply was too late to count; null if it was not late. */
      readonly late: number | null;
    }
  | {
      readonly kind: 'matched-short';
      readonly follower: NodeId;
      readonly matchIndex: number;
      readonly confirmed: number;
    }
  | {
      readonly kind: 'match-lowered';
      readonly follower: NodeId;
      readonly from: number;
      readonly to: number;
    }
  | {
      readonly kind: 'next-index-low';
      readonly follower: NodeId;
      readonly nextIndex: number;
      readonly confirmed: number;
    }
  /** After this step, the leader sends the follower nothing until the follower starts an election. */
  | {
      readonly kind: 'heartbeats-missing';
      readonly follower: NodeId;
      readonly term: number;
      readonly silenceMs: number;
      readonly timeout: TraceStep;
    }
  /** The leader keeps sending a request that the follower rejects. */
  | { readonly kind: 'refused-again'; readonly follower: NodeId; readonly prevLogIndex: number }
  /** Followers repeatedly reject requests that match their logs. */
  | { readonly kind: 'refused-needlessly'; readonly leader: NodeId; readonly prevLogIndex: number }
  // Sent messages
  /** The server sent AppendEntries without being leader, or RequestVote without being a candidate. */
  | {
      readonly kind: 'office-misstated';
      readonly path: TraceRpcRequest['path'];
      readonly term: number;
    }
  /** The leader's requests repeatedly start after the entry that the follower needs next. */
  | {
      readonly kind: 'entries-skipped';
      readonly follower: NodeId;
      readonly prevLogIndex: number;
      readonly nextIndex: number;
    }
  | {
      readonly kind: 'last-entry-misstated';
      readonly said: LastLogIndexAndTerm;
      readonly own: LastLogIndexAndTerm;
    }
  | { readonly kind: 'entries-misstated'; readonly index: number; readonly term: number }
  | {
      readonly kind: 'commit-misstated';
      readonly leaderCommit: number;
      readonly commitIndex: number;
    }
  // Disks
  | { readonly kind: 'term-forgotten'; readonly was: number; readonly is: number }
  | {
      readonly kind: 'vote-forgotten';
      readonly term: number;
      readonly was: NodeId;
      readonly is: NodeId | null;
    }
  | { readonly kind: 'log-forgotten'; readonly was: number; readonly is: number }
  // Restarts with more than the server can have had
  | { readonly kind: 'restarted-as-leader'; readonly term: number }
  | { readonly kind: 'term-gained'; readonly was: number; readonly is: number }
  | { readonly kind: 'vote-gained'; readonly term: number; readonly votedFor: NodeId }
  | { readonly kind: 'entry-gained'; readonly index: number; readonly term: number }
  | { readonly kind: 'commit-gained'; readonly index: number; readonly allowed: number }
  // Broken properties that no single step explains
  | { readonly kind: 'promise-broken'; readonly violation: TraceViolation };

/** A step that correct Raft would not have taken. */
export interface JudgeFinding {
  readonly step: TraceStep;
  readonly rule: JudgedRuleId;
  /** The paper's sections about the rule. */
  readonly sections: string;
  readonly weight: FindingSeverity;
  readonly divergence: Divergence;
}

/** Deviations that cannot break a safety property. */
const LOWER_SEVERITIES: { readonly [Kind in Divergence['kind']]?: FindingSeverity } = {
  'term-ignored': 'time',
  'vote-kept': 'time',
  'term-reused': 'time',
  'candidate-goes-on': 'time',
  'timer-restarted': 'time',
  'timer-not-restarted': 'time',
  'matched-short': 'time',
  'refused-again': 'time',
  'refused-needlessly': 'time',
  'vote-withheld': 'time',
  'match-lowered': 'time',
  'entries-skipped': 'time',
  'reply-term-outdated': 'time',
  'reply-empty': 'time',
  panicked: 'time',
  'next-index-low': 'time',
  'heartbeats-missing': 'time',
  'vote-denied': 'time',
  'vote-wasted': 'time',
  'voter-unasked': 'time',
  'majority-unused': 'time',
  'candidacy-dropped': 'time',
  'leadership-dropped': 'time',
  'election-overdue': 'time',
  'election-hurried': 'time',
  'entries-unsent': 'time',
  'leader-commit-overdue': 'time',
  'follower-commit-overdue': 'time',
  'commit-unsent': 'time',
  'apply-overdue': 'time',
  'commit-lowered': 'time',
  'restarted-as-leader': 'time',
  'term-gained': 'time',
  'vote-gained': 'time',
  'snapshot-behind-applied': 'remark',
  'commit-lowered-by-rule': 'remark',
};

/**
 * Returns the rule that a divergence breaks. For a wrongly accepted request, this is the rule that requires the
 * rejection.
 */
function brokenRuleOf(divergence: Divergence): JudgedRuleId {
  switch (divergence.kind) {
    case 'vote-given':
    case 'entries-accepted':
      return divergence.refusal.rule;
    case 'elected-by-few':
      return divergence.late === null ? 'candidates-2' : 'stale-reply';
    case 'matched-beyond':
      return divergence.late === null ? 'leaders-3' : 'stale-reply';
    case 'reply-empty':
    case 'panicked':
      return divergence.missingIndex === null ? 'rpc-results' : 'append-entries-2';
    case 'promise-broken':
      return RULE_BY_PROPERTY[divergence.violation.property];
    default:
      return RULE_BY_KIND[divergence.kind];
  }
}

/** The rule that mainly protects each property. */
const RULE_BY_PROPERTY: Readonly<Record<JudgedProperty, JudgedRuleId>> = {
  'election-safety': 'candidates-2',
  'leader-append-only': 'leaders-2',
  'log-matching': 'append-entries-2',
  'leader-completeness': 'request-vote-2',
  'state-machine-safety': 'all-servers-1',
  'one-vote': 'request-vote-2',
};

type KindWithSeveralRules =
  | 'vote-given'
  | 'entries-accepted'
  | 'elected-by-few'
  | 'matched-beyond'
  | 'reply-empty'
  | 'panicked'
  | 'promise-broken';

const RULE_BY_KIND: Readonly<
  Record<Exclude<Divergence['kind'], KindWithSeveralRules>, JudgedRuleId>
> = {
  'reply-term-outdated': 'rpc-results',
  'next-index-low': 'leaders-3',
  'heartbeats-missing': 'leaders-1',
  'snapshot-behind-applied': 'snapshots',
  'term-lowered': 'all-servers-2',
  'term-ignored': 'all-servers-2',
  'role-kept': 'all-servers-2',
  'vote-unnoted': 'request-vote-2',
  'vote-changed': 'request-vote-2',
  'vote-kept': 'all-servers-2',
  'term-unexplained': 'all-servers-2',
  'log-unexplained': 'append-entries-4',
  'term-reused': 'followers-2',
  'candidate-goes-on': 'candidates-3',
  'timer-restarted': 'followers-2',
  'timer-not-restarted': 'followers-2',
  'entries-lost': 'append-entries-3',
  'conflict-kept': 'append-entries-3',
  'entries-unstored': 'append-entries-4',
  'entries-foreign': 'append-entries-4',
  'log-rewritten': 'leaders-2',
  'entry-misdated': 'leaders-2',
  'command-taken': 'client-to-leader',
  'snapshot-deletes': 'snapshots',
  'snapshot-keeps': 'snapshots',
  'snapshot-uncommitted': 'snapshots',
  'committed-beyond': 'append-entries-5',
  'committed-by-few': 'leaders-4',
  'committed-old-term': 'leaders-4',
  'commit-lowered': 'append-entries-5',
  'applied-beyond': 'all-servers-1',
  'matched-short': 'leaders-3',
  'refused-again': 'leaders-3',
  'refused-needlessly': 'append-entries-2',
  'vote-withheld': 'request-vote-2',
  'match-lowered': 'leaders-3',
  'office-misstated': 'candidates-2',
  'entries-skipped': 'leaders-3',
  'last-entry-misstated': 'request-vote-2',
  'entries-misstated': 'leaders-3',
  'commit-misstated': 'leaders-4',
  'term-forgotten': 'persistent-state',
  'vote-forgotten': 'persistent-state',
  'log-forgotten': 'persistent-state',
  'restarted-as-leader': 'persistent-state',
  'term-gained': 'persistent-state',
  'vote-gained': 'persistent-state',
  'entry-gained': 'persistent-state',
  'commit-gained': 'persistent-state',
  'vote-denied': 'request-vote-2',
  'vote-wasted': 'request-vote-2',
  'voter-unasked': 'followers-2',
  'majority-unused': 'candidates-2',
  'candidacy-dropped': 'candidates-2',
  'leadership-dropped': 'leaders-1',
  'election-overdue': 'followers-2',
  'election-hurried': 'candidates-4',
  'entries-unsent': 'leaders-3',
  'leader-commit-overdue': 'leaders-4',
  'follower-commit-overdue': 'append-entries-5',
  'commit-unsent': 'append-entries-5',
  'commit-lowered-by-rule': 'append-entries-5',
  'apply-overdue': 'all-servers-1',
};

export function createFinding(step: TraceStep, divergence: Divergence): JudgeFinding {
  const rule = brokenRuleOf(divergence);
  const sections = isUnnumberedRule(rule) ? 'Figure 2' : PAPER_SECTION_BY_RULE[rule];
  const weight = LOWER_SEVERITIES[divergence.kind] ?? 'promise';
  return { step, rule, sections, weight, divergence };
}
