/* Says who is taking the open lesson: its author on trial, an audience, or a student who has yet to give a name. */
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { findMode } from '../../../store/modes/mode-stack.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { asTrialLesson, lacksStudentName } from '../progress/progress-stores.js';

/** True if the author has left the editor by Try it. */
const isTryingLesson = ({ modeStack }: AppState): boolean =>
  findMode(modeStack, 'demonstration')?.leftSheet.sheet === 'make';

/** Prepares a lesson that takes the place of the open one. During Try it, it stores nothing either. */
export const withTrialKept = (state: AppState, runDescription: RunDescription): RunDescription =>
  isTryingLesson(state) ? asTrialLesson(runDescription) : runDescription;

/** Shows the editor, even during Try it or a presentation. */
export function returnToLessonEditor(raftarium: Raftarium): void {
  raftarium.setPresenting(false);
  if (isTryingLesson(raftarium.store.getState())) raftarium.returnFromDemonstration();
  if (raftarium.store.getState().sheet !== 'make') raftarium.toggleSheet('make');
}

/** True if a form for the student's name replaces the lesson. An audience sees the lesson without anyone's answers. */
export const asksForName = ({ runDescription, presenting, isScratch }: AppState): boolean =>
  runDescription !== null && !presenting && isScratch !== true && lacksStudentName(runDescription);
