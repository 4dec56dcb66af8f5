import type { Step } from '../traces/trace.js';
import type { Finding } from './finding.js';

/** Number of repetitions that rules out chance. */
const TOO_OFTEN = 3;

/**
 * Decides if an unchanged deadline means that the election timer was not reset, since a new random deadline can be
 * equal by chance. It was certainly not reset if it has much less time left than any fresh timer, or if its deadline
 * stays the same repeatedly.
 */
export class Timers {
  #shortest = Infinity;

  restarted({ at, state: { deadline = at } }: Step): void {
    if (deadline > at) this.#shortest = Math.min(this.#shortest, deadline - at);
  }

  /** Removes findings that may be chance. */
  sure(findings: readonly Finding[]): readonly Finding[] {
    const doubtful = findings.filter(({ what }) => what.kind === 'timer-not-restarted');
    const times = new Map<string, number>();
    for (const { step } of doubtful) {
      const { at, state } = step;
      const left = (state.deadline ?? at) - at;
      const weight = left < this.#shortest / 2 ? TOO_OFTEN : 1;
      times.set(timerOf(step), (times.get(timerOf(step)) ?? 0) + weight);
    }
    const isSure = (step: Step) => (times.get(timerOf(step)) ?? 0) >= TOO_OFTEN;
    return findings.filter(({ what, step }) => what.kind !== 'timer-not-restarted' || isSure(step));
  }
}

const timerOf = ({ node, state }: Step) => `${node} ${state.deadline}`;
