import type { ReplyInput } from './messages.js';
import type { LeaderVolatileState } from './node.js';

/**
 * Returns the time in ms at which a leader began its current attempt to replicate to a reply's sender. If it began
 * after the request left, but in the same ms, the result is half a ms later. Comparing the times then gives their order.
 */
export function attemptStartOf(
  leadership: LeaderVolatileState | null,
  { from, sentAt, precedesAttempt }: Pick<ReplyInput, 'from' | 'sentAt' | 'precedesAttempt'>,
): number {
  const since = leadership?.sent[from]?.since ?? -Infinity;
  return precedesAttempt ? Math.max(since, sentAt + 0.5) : since;
}
