import type { TraceStep } from '../traces/trace.js';
import type { JudgeFinding } from './finding.js';

/** Number of repetitions that rules out chance. */
const MIN_REPETITIONS = 3;

/**
 * Decides whether an unchanged deadline proves that an election timer was not reset. A new random deadline can equal
 * the old deadline by chance, so more evidence is needed. Either the timer has much less time left than any fresh
 * timer, or the deadline stays the same repeatedly.
 */
export class MissedTimerResetDetector {
  #shortestTimeoutMs = Infinity;

  recordReset({ at, state: { deadline = at } }: TraceStep): void {
    if (deadline > at) this.#shortestTimeoutMs = Math.min(this.#shortestTimeoutMs, deadline - at);
  }

  /** Removes timer findings that could be coincidences. */
  withoutCoincidences(findings: readonly JudgeFinding[]): readonly JudgeFinding[] {
    const doubtful = findings.filter(({ divergence }) => divergence.kind === 'timer-not-restarted');
    const evidence = new Map<string, number>();
    for (const { step } of doubtful) {
      const { at, state } = step;
      const remainingMs = (state.deadline ?? at) - at;
      const weight = remainingMs < this.#shortestTimeoutMs / 2 ? MIN_REPETITIONS : 1;
      evidence.set(timerKey(step), (evidence.get(timerKey(step)) ?? 0) + weight);
    }
    const isCertain = (step: TraceStep) => (evidence.get(timerKey(step)) ?? 0) >= MIN_REPETITIONS;
    return findings.filter(
      ({ divergence, step }) => divergence.kind !== 'timer-not-restarted' || isCertain(step),
    );
  }
}

const timerKey = ({ node, state }: TraceStep) => `${node} ${state.deadline}`;
