import { termAt } from '../../core/raft/node.js';
import { isEntryUnknown, lastUnavailableIndex } from '../traces/trace.js';
import type { StepComparison, StepCheck } from './step-comparison.js';
import { logHasTermAt, snapshotReceivedIn } from './log-helpers.js';

/** True if a leader's snapshot has replaced the log since the previous line, in a step that was not recorded. */
export function hasUnrecordedSnapshotInstall(comparison: StepComparison): boolean {
  const { before, step, recordedState, previous, expected } = comparison;
  const start = lastUnavailableIndex(recordedState);
  const startsLater = start > lastUnavailableIndex(before.state);
  if (recordedState.log === undefined || !startsLater || snapshotReceivedIn(step)) return false;
  if (step.event === 'command' && recordedState.role === 'follower') return false;
  const term = termAt(recordedState.log, start);
  return !logHasTermAt(previous.log, start, term) && !logHasTermAt(expected.log, start, term);
}

/**
 * Checks that entries after an installed snapshot are kept if and only if the log has its last entry (InstallSnapshot,
 * rules 6 and 7).
 */
export const checkInstalledSnapshot: StepCheck = ({ before, step, recordedState: { log } }) => {
  const snapshot = snapshotReceivedIn(step);
  const previousLog = before.state.log;
  if (snapshot === null || log === undefined || previousLog === undefined) return null;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  if (index <= previousLog.start || logHasTermAt(previousLog, index, term)) {
    const [from, to] = [log.length + 1, previousLog.length];
    return from <= to ? { kind: 'snapshot-deletes', index, from, to } : null;
  }
  const keepsLaterEntries = log.start === index && Math.min(log.length, previousLog.length) > index;
  return keepsLaterEntries && !isEntryUnknown(before.state, index)
    ? { kind: 'snapshot-keeps', index }
    : null;
};

/** Checks that a server's own snapshot contains only committed entries (§7). */
export const checkOwnSnapshot: StepCheck = ({ before, step, recordedState }) => {
  const { log, commitIndex } = recordedState;
  if (step.event !== 'snapshot' || log === undefined || commitIndex === undefined) return null;
  const isCommitted = log.start <= Math.max(commitIndex, before.maxCommitIndex);
  return isCommitted ? null : { kind: 'snapshot-uncommitted', index: log.start, commitIndex };
};

/**
 * Detects an installed snapshot that ends before lastApplied. It is harmless for the log, but rolls back the state
 * machine.
 */
export const checkSnapshotAgainstApplied: StepCheck = ({ before, step, recordedState }) => {
  const index = snapshotReceivedIn(step)?.lastIncludedIndex;
  const { lastApplied = 0, log: previousLog } = before.state;
  if (index === undefined || previousLog === undefined) return null;
  const isInstalled = recordedState.log?.start === index && previousLog.start < index;
  return isInstalled && index < lastApplied
    ? { kind: 'snapshot-behind-applied', index, lastApplied }
    : null;
};
