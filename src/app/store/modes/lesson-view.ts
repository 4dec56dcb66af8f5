import type { TimedCommand } from '../../../core/simulation/command.js';
import { DEFAULT_SETTINGS } from '../../../core/simulation/settings.js';
import { hiddenPagePartsAt, type PagePart } from '../../../teaching/scenarios/hidden-page-parts.js';
import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';
import { stepsOfLesson } from '../../../teaching/scenarios/run-description.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type AppState,
  type AwaitedAction,
} from '../state/app-state.js';
import { isOnDetour } from './detour.js';

/** Returns the current lesson step, or undefined outside a lesson, on another branch, and during the lesson's goal. */
export function currentLessonStep({
  runDescription,
  tool,
  branch,
}: AppState): LessonStep | undefined {
  const progress = lessonProgressOf(tool);
  if (progress?.path !== branch.id || lessonGoalOf(tool) !== undefined) return undefined;
  return runDescription?.lesson && stepsOfLesson(runDescription.lesson)[progress.step];
}

/** Lists the lesson's steps that play on the open run. There are none during the lesson's goal. */
export function stepsOfOpenRun({ runDescription, tool }: AppState): readonly LessonStep[] {
  const lesson = lessonGoalOf(tool) === undefined ? runDescription?.lesson : undefined;
  return lesson?.parts[lesson.part]?.steps ?? [];
}

/**
 * Returns whether the diagram shows Figure 2's variable names. It does in the lesson on Figure 2, unless a sheet such
 * as Help is open.
 */
export const showsFigure2Names = ({ runDescription, sheet }: AppState): boolean =>
  runDescription?.lesson?.name === 'figure-2' && sheet === null;

const firesTimer = ({ command }: TimedCommand) => command.do === 'time-out';

/**
 * Returns whether a lesson's script decides which server times out. The election countdowns would then suggest the
 * wrong server. This applies while a scripted timeout is still to come. If the lesson has lengthened the election
 * timeouts, it also applies after a scripted timeout, and during a goal, in which the learner starts the elections.
 */
export function areElectionsScripted(state: AppState): boolean {
  const { lesson } = state.runDescription ?? {};
  const { agenda, settings } = state.moment.world;
  const areTimeoutsLong = settings.electionTimeout[0] > DEFAULT_SETTINGS.electionTimeout[1];
  if (lessonGoalOf(state.tool) !== undefined) return areTimeoutsLong;
  if (lesson === undefined || currentLessonStep(state) === undefined) return false;
  const script = lesson.parts[lesson.part]?.run.origin.agenda ?? [];
  return (areTimeoutsLong ? script : agenda).some(firesTimer);
}

/**
 * Returns the parts of the page that the lesson hides because it has not explained them yet. Nothing is hidden once
 * the learner has opened the panel, or in the lesson editor.
 */
export function partsHiddenByLesson({
  runDescription,
  tool,
  areControlsRequested,
  sheet,
}: AppState): readonly PagePart[] {
  const progress = lessonProgressOf(tool);
  if (runDescription?.lesson === undefined || progress === undefined) return [];
  const parts = hiddenPagePartsAt(runDescription.lesson, progress.step);
  return areControlsRequested || sheet === 'make' ? [] : parts;
}

/** Returns whether a leader wears its crown. Before a lesson shows elections, it does from the first step with that mark. */
export function showsCrown(state: AppState): boolean {
  const lesson = state.runDescription?.lesson;
  if (lesson === undefined || !partsHiddenByLesson(state).includes('elections')) return true;
  return stepsOfLesson(lesson)
    .slice(0, (lessonProgressOf(state.tool)?.step ?? 0) + 1)
    .some(({ picture }) => picture?.marks?.includes('crown'));
}

/**
 * Returns whether a lesson hides the run's headlines, because they use words that it has not introduced yet. While the
 * learner experiments on another branch, they are shown if the lesson has introduced terms or presenter mode is on.
 */
export function hidesRunHeadlines(state: AppState): boolean {
  const hidden = partsHiddenByLesson(state);
  return isOnDetour(state)
    ? hidden.includes('terms') && !state.presenting
    : hidden.includes('details');
}

/** Returns whether the learner follows a lesson's step, rather than another tool or a detour. */
export const followsLessonStep = (state: AppState): boolean =>
  state.tool?.name === 'lesson' && !isOnDetour(state);

/** Returns the action that a lesson's step waits for, which the picture then offers before any other. */
export const awaitedLessonAction = (state: AppState): AwaitedAction | null =>
  state.tool?.name === 'lesson' ? (state.tool.awaitedAction?.(state) ?? null) : null;

/** Returns whether the step of a teacher's lesson is playing. Returns undefined outside such a lesson. */
export const isTeachersStepPlaying = (state: AppState): boolean | undefined =>
  state.tool?.name === 'lesson' ? state.tool.isStepPlaying?.(state) : undefined;

/**
 * Returns whether screen readers get only the lesson's text, and not the run's headlines. This includes a teacher's
 * lesson that waits for the learner, because the run's headline could give away the answer to the question.
 */
export const isNarratedByLesson = (state: AppState): boolean =>
  hidesRunHeadlines(state) || (followsLessonStep(state) && isTeachersStepPlaying(state) === false);
