import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  explainDisabledMove,
  makeGoalMove,
  openGoal,
  replayGoalAttempt,
} from '../../../../../src/app/features/course/lesson/goal-runner.js';
import { loadGoalAttempt } from '../../../../../src/app/features/course/lesson/goal-storage.js';
import { splitLessonText } from '../../../../../src/app/features/course/lesson/lesson-names.js';
import {
  answerLessonQuestion,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { resumeLesson } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  isLessonFinished,
  loadLessonFile,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { describeCountdown } from '../../../../../src/app/diagrams/stage/screen-reader-lists.js';
import { areElectionsScripted } from '../../../../../src/app/store/modes/lesson-view.js';
import { lessonGoalOf } from '../../../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enLessonGoals } from '../../../../../src/i18n/en/lesson-goals.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { en } from '../../../../../src/i18n/en/words.js';

const GOAL = 'crash-the-most';
const CRASH = { kind: 'crash', server: 'S2' } as const;

let page: Raftarium;
let lesson: RunDescription;
const state = () => page.store.getState();
const attempt = () => lessonGoalOf(state().tool);

beforeEach(async () => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, new MemoryStorage());
  page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  lesson = await loadLessonFile(LESSON_LOADERS.majority);
  openLessonStep(page, lesson, 0);
  openGoal(page, GOAL);
  makeGoalMove(page, CRASH);
});
afterEach(() => vi.unstubAllGlobals());

it('Back undoes one move, also after a failure, and finally returns to the lesson', () => {
  makeGoalMove(page, { kind: 'write' });
  expect(explainDisabledMove(attempt()!, CRASH, state())).toBe(enLessonGoals.attemptIsOver);
  state().tool!.onStepBack!();
  expect(attempt()).toMatchObject({ moves: [CRASH], turn: { outcome: null } });
  expect(page.branch().actions).toHaveLength(1);
  for (let i = 0; i < 2; i++) state().tool!.onStepBack!();
  expect([attempt(), loadGoalAttempt(GOAL)]).toEqual([undefined, undefined]);
  expect(isLessonFinished(lesson)).toBe(false);
});

it('A reload keeps the attempt', async () => {
  page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  resumeLesson(page, lesson);
  await vi.dynamicImportSettled();
  expect(attempt()?.moves).toEqual([CRASH]);
});

it('A saved attempt is replayed only up to a move that the goal does not offer', () => {
  replayGoalAttempt(page, GOAL, { moves: [CRASH, null, { kind: 'write' }], isSolution: false });
  expect(attempt()?.moves).toEqual([CRASH]);
});

it('A clicker goes from the last step to the goal, and on to the next lesson', async () => {
  openLessonStep(page, lesson, countLessonSteps(lesson.lesson!) - 1);
  answerLessonQuestion(page, 0);
  state().tool!.onAdvance!('step');
  expect(state().tool).toHaveProperty('requestedGoal', GOAL);
  openGoal(page, GOAL);
  state().tool!.onAdvance!('step');
  await vi.dynamicImportSettled();
  expect(state().runDescription?.lesson?.name).toBe('leader');
});

it('A goal’s text has chips', () => {
  expect(splitLessonText('Crash S3.', state()).some(({ object }) => object !== null)).toBe(true);
});

it('Screen readers are not told of a timer that the goal has switched off', () => {
  openGoal(page, 'split-in-two');
  const { world } = state().moment;
  expect(describeCountdown(world.servers[0]!, world, en, areElectionsScripted(state()))).toBe('');
});

it('An attempt stays saved while a reload waits for the goal’s code', () => {
  resumeLesson(createRaftarium({ seed: 1 }, returningVisitorPreferences), lesson);
  expect(loadGoalAttempt(GOAL)?.moves).toEqual([CRASH]);
});
