import { deepEqual } from 'fast-equals';
import type { Branch } from '../../../../core/history/run-source.js';
import { SavedRunReplayer } from '../../../../core/history/saved-run-replayer.js';
import { documentForLesson } from '../../../../teaching/scenarios/scenario-document.js';
import { openRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { editableRunDescription } from './lesson-editing-edition.js';
import {
  lessonPartsInEditor,
  stepsWithStartMoments,
  type EditorStep,
} from './lesson-editing-parts.js';
import { seekOnBranch } from '../../course/lesson/lesson-runner.js';

/** Lists the steps that the editor shows. */
export const editorSteps = ({ store }: Raftarium): readonly EditorStep[] =>
  lessonPartsInEditor(editableRunDescription(store.getState().runDescription).lesson).flatMap(
    stepsWithStartMoments,
  );

/**
 * Returns whether `branch` has the same user actions as the run that the steps were written for. Actions after the last
 * step's question or button press are ignored.
 */
export function branchMatchesLessonActions(branch: Branch, steps: readonly EditorStep[]): boolean {
  const part = steps[0]?.part;
  if (part === undefined) return true;
  const lastEvent = Math.max(...steps.map(({ range }) => range.acts ?? range.begins));
  const historyOf = ({ actions }: Branch): unknown =>
    actions.filter(({ after }) => after < lastEvent).map(({ after, timed }) => [after, timed]);
  const { run } = SavedRunReplayer.of(part.run);
  return deepEqual(historyOf(branch), historyOf(run.branches[part.view.branch] ?? run.branch(0)));
}

/**
 * Seeks to the start of a step. If the open run no longer contains that moment, the lesson's own run is opened first.
 */
export function seekToStepStart(raftarium: Raftarium, index: number): void {
  const { runDescription, sheet, liveSource } = raftarium.store.getState();
  const steps = editorSteps(raftarium);
  const start = steps[index]?.start;
  const isSimulated = liveSource === null && !raftarium.run().isRecorded;
  if (start === undefined || runDescription?.lesson === undefined || !isSimulated) return;
  const branches = [raftarium.branch(), ...raftarium.run().branches];
  const branch = branches.find((one) => branchMatchesLessonActions(one, steps));
  if (branch === undefined) {
    raftarium.showProblems(
      openRunDocument(raftarium, documentForLesson(runDescription, runDescription.lesson)),
    );
    raftarium.store.setState({ sheet });
  }
  seekOnBranch(raftarium, (branch ?? raftarium.branch()).id, start.events);
  raftarium.seekAfterEvent(start.events, start.time);
}
