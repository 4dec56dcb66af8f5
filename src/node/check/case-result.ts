import type { AppendEntries, RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import type { AppendReply } from '../dialect/dialect.js';

/** The groups of test cases, in the order in which people implement a node. */
export const TEST_CASE_GROUPS = ['votes', 'log', 'leader', 'disk'] as const;

export type Stage = (typeof TEST_CASE_GROUPS)[number];

/** A request to or from the node under test. `reply` is null if there was none. */
export type CaseExchange = {
  readonly from: NodeId;
  readonly to: NodeId;
  /** True if the case had restarted the node before this request. */
  readonly isAfterRestart?: boolean;
} & (
  | {
      readonly path: '/request_vote';
      readonly request: RequestVote;
      readonly reply: RequestVoteReply | null;
    }
  | {
      readonly path: '/append_entries';
      readonly request: AppendEntries;
      readonly reply: AppendReply | null;
    }
);

export interface CheckedRule {
  /** The behavior that is checked: "Votes for one candidate per term". */
  readonly title: string;
  /** The place in the paper: "RequestVote 2". */
  readonly rule: string;
}

export interface CaseDescription extends CheckedRule {
  /** A stable name for scripts, such as `one-vote`. */
  readonly name: string;
  readonly stage: Stage;
}

export type CaseOutcome =
  | { readonly verdict: 'passed' }
  | {
      readonly verdict: 'broken';
      /** A sentence about what the node did. */
      readonly observed: string;
      /** A sentence about what correct Raft does. */
      readonly correct: string;
      /** The last requests that matter, oldest first. */
      readonly exchanges: readonly CaseExchange[];
      /** The rule that the node broke, which may be another one than the case is about. */
      readonly brokenRule?: CheckedRule;
      /** The position of the failed play among the case's plays. The default is the first. */
      readonly playIndex?: number;
      /** The number of events that the case had described when a message broke a rule. */
      readonly step?: number;
      /** True if the node or its handler failed, which says nothing about the rule of this case. */
      readonly isCrash?: true;
      /** True if no other case depends on the broken rule, so that even those that need this case can run. */
      readonly blocksNothing?: boolean;
    }
  | {
      readonly verdict: 'undecided';
      /** A sentence that says why the case is undecided, such as a missing option or a failed prerequisite case. */
      readonly reason: string;
      /** True if the case needs an option that was not given, or a correct design of the node hides its rule. */
      readonly isLeftOut?: true;
      /** True if the checker's own stalls are the reason, which says nothing about the node. */
      readonly isDueToStall?: true;
    };

/** True if a case is undecided and not left out, so that the node cannot pass. */
export const countsAsUndecided = (outcome: CaseOutcome): boolean =>
  outcome.verdict === 'undecided' && !outcome.isLeftOut;

/** Returns the sentence in `observed` or `reason`, without the program output that may follow it. */
export const firstLineOf = (text: string): string => text.split('\n')[0] ?? '';

export type CaseResult = CaseDescription & CaseOutcome;

export type FailedCaseResult = Extract<CaseResult, { verdict: 'broken' }>;

export interface CheckOptions {
  /** True if `NodeUnderTest.submit` works. */
  readonly canSubmit: boolean;
  /** True if the node has a disk. */
  readonly isDurable: boolean;
  /** The number of nodes that may run at once. The first case runs alone, and only listens. */
  readonly concurrency: number;
  /**
   * Determines the node's routes and JSON format, and rejects if the node does not understand the checker. It is
   * awaited after the first case, before any verdict.
   */
  readonly agreeOnLanguage?: () => Promise<void>;
  /** The names of the cases to run. The default is all. A prerequisite that is not among them is assumed to pass. */
  readonly only?: readonly string[];
  /** True if the check ends after the first broken case. */
  readonly failsFast?: boolean;
  /** Called once for each case, in the order of the report. */
  readonly onResult?: (result: CaseResult) => void;
}
