import type { AppendEntries, AppendEntriesReply } from './messages.js';
import { termAt } from './node.js';
import type { StepContext } from './step-context.js';

type RejectionHint = Pick<AppendEntriesReply, 'lastLogIndex' | 'conflictTerm' | 'conflictIndex'>;

/**
 * Returns the fields that a follower adds to a rejection, so that the leader need not try every index (end of §5.3).
 * With the rules of Figure 2, there are none.
 */
export function rejectionHint(
  { node, rules }: StepContext,
  { term, prevLogIndex }: AppendEntries,
): RejectionHint {
  const { currentTerm, log } = node;
  if (rules.isTooShort(prevLogIndex, log.length))
    return rules.hintsLogLength() ? { lastLogIndex: log.length } : {};
  const hasConflict = !rules.isStale(term, currentTerm) && log.has(prevLogIndex);
  if (!hasConflict || !rules.hintsConflict()) return {};
  const conflictTerm = termAt(log, prevLogIndex);
  let conflictIndex = prevLogIndex;
  while (log.has(conflictIndex - 1) && termAt(log, conflictIndex - 1) === conflictTerm)
    conflictIndex--;
  return { conflictTerm, conflictIndex };
}
