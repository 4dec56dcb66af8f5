import { deepEqual } from 'fast-equals';
import { withoutUndoHistory, withNewAction } from '../../../store/state/undo-history.js';
import { endPointOfStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { Raftarium } from '../../../store/store.js';
import {
  findUnopenedLessonDraft,
  reattachLessonDraft,
  saveEditedDescription,
} from './lesson-draft.js';
import { afterStepRemoved, afterStepRestored } from './lesson-editing-chapters.js';
import { branchMatchesLessonActions, editorSteps } from './lesson-editing-run.js';
import {
  countStepsUpTo,
  rewriteLessonSteps,
  saveSteps,
  stepsBeforeEditor,
  withFixedCommandNumber,
  withStepInserted,
  type EditRejectionReason,
} from './lesson-editing.js';

/** Removes a step, and lets Undo put it back. Text that is typed in the meantime is kept. */
export function removeStep(raftarium: Raftarium, index: number): EditRejectionReason | null {
  const { start } = editorSteps(raftarium)[index]!;
  let restore = takeOutStep(raftarium, index);
  if (typeof restore === 'string') return restore;
  const change = {
    undo(): void {
      if (reopenDraft(raftarium) && typeof restore !== 'string') restore();
    },
    redo(): void {
      const isInPlace =
        reopenDraft(raftarium) && deepEqual(editorSteps(raftarium)[index]?.start, start);
      restore = isInPlace ? takeOutStep(raftarium, index) : 'no-start';
    },
  };
  const before = withoutUndoHistory(raftarium.captureRun());
  raftarium.store.setState(({ undoHistory }) => ({
    undoHistory: withNewAction(undoHistory, { name: 'remove-step', before, change }),
  }));
  return null;
}

/**
 * Reattaches the lesson draft to the open run. Returns false if the draft now belongs to another run. The caller must
 * then not overwrite the draft.
 */
function reopenDraft(raftarium: Raftarium): boolean {
  reattachLessonDraft(raftarium);
  return findUnopenedLessonDraft(raftarium) === undefined;
}

/** Removes a step, and returns a function that puts it back. */
function takeOutStep(raftarium: Raftarium, index: number): EditRejectionReason | (() => void) {
  const { getState } = raftarium.store;
  const before = getState().runDescription!;
  const steps = editorSteps(raftarium).map(withFixedCommandNumber);
  const removed = steps.splice(index, 1)[0]!;
  const previous = steps[index - 1];
  const until = { ...endPointOfStep(removed.step), at: removed.range.at };
  // Extend the previous step to the end of the removed step. Skip this if both steps have an action, because one button
  // would then carry out both actions.
  if (previous !== undefined && (previous.step.do === undefined || removed.step.do === undefined))
    steps[index - 1] = { ...previous, step: { ...previous.step, until } };
  const refusal = saveSteps(raftarium, steps);
  if (refusal !== null) return refusal;
  rewriteLessonSteps(raftarium, (all, first) => afterStepRemoved(all, first + index, removed.step));
  const after = getState().runDescription;
  function restore(): void {
    const description = getState().runDescription;
    const current = editorSteps(raftarium).map(withFixedCommandNumber);
    // Without any step, the run was no lesson in the meantime. It gets its ID back together with the step.
    if (description?.lesson === undefined)
      return saveEditedDescription(raftarium, { ...before, ...description });
    const isMerged =
      description !== after &&
      branchMatchesLessonActions(raftarium.branch(), [removed]) &&
      saveSteps(raftarium, withStepInserted(current, removed)) === null;
    if (!isMerged) return saveEditedDescription(raftarium, before);
    const stepBefore = previous?.step ?? stepsBeforeEditor(before.lesson!).at(-1);
    rewriteLessonSteps(raftarium, (all, first) =>
      afterStepRestored(all, first + countStepsUpTo(current, removed.start), stepBefore),
    );
  }
  return restore;
}
