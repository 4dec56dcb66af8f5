import { LONGEST_STALL, type Attempt } from './attempt.js';
import { firstLineOf } from './case-result.js';

/**
 * Limits the time that all cases together spend on retries for one reason. Retries run alone, so a mistake that interrupts
 * many cases in the same way would otherwise make the check take minutes.
 */
export class RetryBudget {
  /** The time in ms that retries have lost to each reason, since a retry last overcame it. */
  readonly #lostTimes = new Map<string | null, number>();

  allowsRetryOf(attempt: Attempt): boolean {
    return attempt.hasStalled || this.#lostTo(attempt) < LONGEST_STALL / 2;
  }

  record(attempt: Attempt, retry: Attempt): void {
    if (retry.outcome.verdict === 'passed') this.#lostTimes.delete(reasonOf(attempt));
    else if (!retry.hasStalled)
      this.#lostTimes.set(reasonOf(retry), this.#lostTo(retry) + retry.duration);
  }

  #lostTo(attempt: Attempt): number {
    return this.#lostTimes.get(reasonOf(attempt)) ?? 0;
  }
}

const reasonOf = ({ outcome }: Attempt): string | null =>
  outcome.verdict === 'undecided' ? firstLineOf(outcome.reason) : null;
