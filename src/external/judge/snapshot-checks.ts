import { termAt } from '../../core/raft/node.js';
import { isEntryUnknown, lastUnavailableIndex } from '../traces/trace.js';
import type { StepComparison, StepCheck } from './step-comparison.js';
import { logHasTermAt, snapshotReceivedIn } from './log-helpers.js';

/** True if a leader's snapshot has replaced the log since the previous line, in a step that was not recorded. */
export function hasUnrecordedSnapshotInstall({
  before,
  step,
  recordedState,
  previous,
  expected,
}: StepComparison): boolean {
  const start = lastUnavailableIndex(recordedState);
  if (
    recordedState.log === undefined ||
    start <= lastUnavailableIndex(before.state) ||
    snapshotReceivedIn(step)
  )
    return false;
  if (step.event === 'command' && recordedState.role === 'follower') return false;
  const term = termAt(recordedState.log, start);
  return !logHasTermAt(previous.log, start, term) && !logHasTermAt(expected.log, start, term);
}

/** InstallSnapshot 6 and 7: later entries stay exactly if the log has the snapshot's last entry. */
export const checkInstalledSnapshot: StepCheck = ({ before, step, recordedState: { log } }) => {
  const snapshot = snapshotReceivedIn(step);
  const previousLog = before.state.log;
  if (snapshot === null || log === undefined || previousLog === undefined) return null;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  if (index <= previousLog.start || logHasTermAt(previousLog, index, term)) {
    const lost = {
      kind: 'snapshot-deletes',
      index,
      from: log.length + 1,
      to: previousLog.length,
    } as const;
    return log.length < previousLog.length ? lost : null;
  }
  const keepsLaterEntries = log.start === index && Math.min(log.length, previousLog.length) > index;
  return keepsLaterEntries && !isEntryUnknown(before.state, index)
    ? { kind: 'snapshot-keeps', index }
    : null;
};

/** §7: a server's own snapshot contains only committed entries. */
export const checkOwnSnapshot: StepCheck = ({
  before,
  step,
  recordedState: { log, commitIndex },
}) =>
  step.event === 'snapshot' &&
  log !== undefined &&
  commitIndex !== undefined &&
  log.start > Math.max(commitIndex, before.maxCommitIndex)
    ? { kind: 'snapshot-uncommitted', index: log.start, commitIndex }
    : null;

/** A snapshot that ends before lastApplied is harmless for the log, but not for the state machine. */
export const checkSnapshotAgainstApplied: StepCheck = ({
  before,
  step,
  recordedState: { log },
}) => {
  const index = snapshotReceivedIn(step)?.lastIncludedIndex;
  const { lastApplied = 0, log: previousLog } = before.state;
  if (index === undefined || previousLog === undefined) return null;
  return log?.start === index && previousLog.start < index && index < lastApplied
    ? { kind: 'snapshot-behind-applied', index, lastApplied }
    : null;
};
