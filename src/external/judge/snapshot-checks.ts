import { termAt } from '../../core/raft/node.js';
import { isUntold, startOf } from '../traces/trace.js';
import type { Case, Check } from './case.js';
import { hasTerm, offeredIn } from './logs.js';

/** True if a leader's snapshot has replaced the log since the previous line, in a step that was not recorded. */
export function isInstalledUnseen({ before, step, is, was, should }: Case): boolean {
  const start = startOf(is);
  if (is.log === undefined || start <= startOf(before.state) || offeredIn(step)) return false;
  if (step.event === 'command' && is.role === 'follower') return false;
  const term = termAt(is.log, start);
  return !hasTerm(was.log, start, term) && !hasTerm(should.log, start, term);
}

/** InstallSnapshot 6 and 7: later entries stay exactly if the log has the snapshot's last entry. */
export const installed: Check = ({ before, step, is: { log } }) => {
  const offered = offeredIn(step);
  const was = before.state.log;
  if (offered === null || log === undefined || was === undefined) return null;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = offered;
  if (index <= was.start || hasTerm(was, index, term)) {
    const lost = { kind: 'snapshot-deletes', index, from: log.length + 1, to: was.length } as const;
    return log.length < was.length ? lost : null;
  }
  const keeps = log.start === index && Math.min(log.length, was.length) > index;
  return keeps && !isUntold(before.state, index) ? { kind: 'snapshot-keeps', index } : null;
};

/** §7: a server's own snapshot contains only committed entries. */
export const compacted: Check = ({ before, step, is: { log, commitIndex } }) =>
  step.event === 'snapshot' &&
  log !== undefined &&
  commitIndex !== undefined &&
  log.start > Math.max(commitIndex, before.committable)
    ? { kind: 'snapshot-uncommitted', index: log.start, commitIndex }
    : null;
