import type { MissingLogEntry } from '../../core/server/panic-cause.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';

/** Says what failed in a server's own step. */
export function panicTitle(fact: FactOfKind<'panicked'>) {
  const { node, cause } = fact;
  if (cause === undefined) return phrase('panicked', fact);
  const { index } = cause;
  if (cause.during === 'apply-no-op') return phrase('panics-on-no-op', { node, index });
  if (cause.during === 'read-request') return phrase('panics-outside-request', { node, index });
  return phrase(titleKey(cause), { node, ...cause });
}

function titleKey({ index, lastLogIndex, snapshot, isUnsaved }: MissingLogEntry) {
  if (!Number.isInteger(index) || index < 1) return 'panics-on-bad-index';
  if (index <= snapshot) return 'panics-in-snapshot';
  if (isUnsaved) return 'panics-past-new-end';
  return lastLogIndex === 0 ? 'panics-on-empty-log' : 'panics-past-end';
}
