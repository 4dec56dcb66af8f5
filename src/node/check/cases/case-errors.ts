import type { FailedCaseResult } from '../case-result.js';

export type FailureDetails = Pick<FailedCaseResult, 'brokenRule' | 'blocksNothing'>;

/** Ends a case in which the node broke a rule. The message says what it did. */
export class RuleViolationError extends Error {
  readonly correct: string;
  readonly details: FailureDetails;

  constructor(observed: string, correct: string, details: FailureDetails) {
    super(observed);
    this.correct = correct;
    this.details = details;
  }
}

/** Ends a case in which the node won an election and then fell silent. A slow machine can cause this in any case. */
export class SilentLeaderError extends RuleViolationError {
  constructor() {
    super(
      'Your node got votes from a majority, and then sent nothing. One of its threads may have died.',
      'A candidate with votes from a majority becomes leader. It sets nextIndex and matchIndex for each server, and sends AppendEntries at once.',
      { brokenRule: { title: 'Sends heartbeats once it has won', rule: 'Leaders 1' } },
    );
  }
}

/** Thrown to end a case without a verdict, because it can prove nothing about this node. */
export class UndecidedCaseError extends Error {
  /** True if a correct design hides the rule, so that the case does not count against the node. */
  readonly isLeftOut: boolean = false;
}

/**
 * Thrown when the node's design, such as a no-op or its format, keeps the situation of a case from arising. It is not for
 * behavior that a correct node and a faulty one have in common.
 */
export class UnobservableRuleError extends UndecidedCaseError {
  override readonly isLeftOut = true;
}

/** Thrown to end an attempt without a verdict when a retry may succeed. */
export class RetryableCaseError extends UndecidedCaseError {}

/** Thrown when the node steps down unexpectedly during a case that needs it to be leader. */
export class UnexpectedStepDownError extends RetryableCaseError {
  constructor() {
    super('Your node stopped leading in the middle of the case.');
  }
}

/** Thrown when the node's RPC timeout is too short for the late reply that a case needs. */
export class HungUpError extends RetryableCaseError {
  override readonly isLeftOut = true;

  constructor() {
    super(
      'Your node hangs up before a late reply arrives. This case needs a node that waits for twice its longest election timeout, and goes on with its elections and heartbeats meanwhile.',
    );
  }
}

export const NO_NEW_ENTRY = 'Your node sent no new entry after a command to the --submit route.';
