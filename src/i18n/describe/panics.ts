import type { MissingLogEntry } from '../../core/server/panic-cause.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';

/** Describes a crash in a server's own step: what failed, what the server was doing, and lastly what Raft does. */
export function panicPhrases(fact: FactOfKind<'panicked'>) {
  const { node, cause } = fact;
  if (cause === undefined) return [phrase('panicked', fact), phrase('own-error', fact)];
  const { index } = cause;
  if (cause.during === 'apply-no-op')
    return [phrase('panics-on-no-op', { node, index }), phrase('raft-skips-no-op')];
  if (cause.during === 'read-request') {
    const title = phrase('panics-outside-request', { node, index });
    return [title, phrase('was-finding-conflicts'), phrase('raft-compares-shared')];
  }
  return [phrase(titleKey(cause), { node, ...cause }), ...activityPhrases(cause)];
}

function titleKey({ index, lastLogIndex, snapshot, isUnsaved }: MissingLogEntry) {
  if (!Number.isInteger(index) || index < 1) return 'panics-on-bad-index';
  if (index <= snapshot) return 'panics-in-snapshot';
  if (isUnsaved) return 'panics-past-new-end';
  return lastLogIndex === 0 ? 'panics-on-empty-log' : 'panics-past-end';
}

function activityPhrases(cause: MissingLogEntry) {
  switch (cause.during) {
    case 'consistency-check': {
      const isShort = cause.prevLogIndex > cause.lastLogIndex;
      const rule = phrase(isShort ? 'raft-checks-length' : 'raft-checks-previous');
      return [phrase('was-checking-request', cause), rule];
    }
    case 'conflict-check':
      return [phrase('was-finding-conflicts'), phrase('raft-compares-shared')];
    case 'commit-check':
      return [phrase('was-committing'), phrase('raft-commits-own')];
    case 'apply':
      return [phrase('was-applying', cause), phrase('raft-bounds-commit')];
    case 'send':
      return [phrase('was-sending', cause), phrase('raft-bounds-next')];
    case 'other':
      return [phrase('raft-reads-own')];
  }
}
