import { useMemo } from 'react';
import { findCorrectionForRerun, activeBugsAt } from '../../../../core/history/corrected-rerun.js';
import { useApp, useWords, useAppState, useIsLive } from '../../../ui/app-context.js';
import { openRerunWithoutBug } from './rerun-without-bug.js';
import { useViolationProofWords } from './words.js';

/** A button that replays the run's commands without the bug behind `event`. It is shown only if a correction is known. */
export function RerunWithoutBugButton({ event }: { readonly event: number }) {
  const words = useViolationProofWords();
  const bugNames = useWords().bugNames;
  const { raftarium } = useApp();
  const isLive = useIsLive();
  const branch = useAppState((state) => state.branch.id);
  const violationMoment = useMemo(
    () => raftarium.runSource().at(branch, event),
    [branch, raftarium, event],
  );
  const fix = useMemo(
    () => (isLive ? null : findCorrectionForRerun(raftarium.run(), violationMoment)),
    [violationMoment, raftarium, isLive],
  );
  if (fix === null) return null;
  const [activeBug] = activeBugsAt(violationMoment);
  const { branch: branchNameFor, onDisk, unedited } = words.rerun;
  const isEdited = Object.keys(violationMoment.world.edits).length > 0;
  const nameWithoutBug = isEdited ? unedited : onDisk;
  const branchName = activeBug ? branchNameFor(bugNames[activeBug.mistake]) : nameWithoutBug;
  return (
    <button
      type="button"
      className="primary"
      onClick={() => void openRerunWithoutBug(raftarium, violationMoment, branchName)}
    >
      {words.rerunFixed}
    </button>
  );
}
