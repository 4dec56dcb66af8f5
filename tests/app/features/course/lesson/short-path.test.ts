import { beforeEach, describe, expect, it } from 'vitest';
import { estimateStepsMinutes } from '../../../../../src/app/features/course/lesson/lesson-duration.js';
import {
  activeLessonStep,
  continueShortPath,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { goalOfferedBy } from '../../../../../src/app/features/course/lesson/offered-goal.js';
import { rejoinShortPath } from '../../../../../src/app/features/course/lesson/open-short-path.js';
import { openLessonByName } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import {
  discardUnsavedProgress,
  saveCurrentStep,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import {
  countEssentialSteps,
  loadShortPathLessons,
  shortPathStepNumber,
} from '../../../../../src/app/features/course/progress/short-path-progress.js';
import {
  isLessonFinished,
  loadCourseLessons,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { formatRunFile } from '../../../../../src/formats/run-file.js';
import { stepsOfLesson } from '../../../../../src/teaching/scenarios/run-description.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const lessons = await loadShortPathLessons();
const essentialSteps = lessons.flatMap((one) =>
  stepsOfLesson(one.lesson!).slice(0, countEssentialSteps(one)),
);

beforeEach(discardUnsavedProgress);

/** Opens an address in a new page, with the progress so far. */
async function visit(name = '30-minutes'): Promise<Raftarium> {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  await openLessonByName(raftarium, name);
  return raftarium;
}

/** The open sheet, or else the lesson and the number of its step. */
function placeOf({ store }: Raftarium): string {
  const state = store.getState();
  const current = activeLessonStep(state)!;
  return state.sheet ?? `${current.lesson.name} ${current.progress.step + 1}`;
}

/** Presses a clicker's button until another step opens. */
async function move(raftarium: Raftarium, press: 'onAdvance' | 'onStepBack'): Promise<string> {
  const before = placeOf(raftarium);
  for (let i = 0; i < 8 && placeOf(raftarium) === before; i++) {
    raftarium.store.getState().tool![press]!('step');
    await new Promise((resolve) => void setTimeout(resolve));
  }
  return placeOf(raftarium);
}

async function advance(raftarium: Raftarium, steps: number): Promise<void> {
  for (let i = 0; i < steps; i++) await move(raftarium, 'onAdvance');
}

describe('The short path', () => {
  it('takes at most 30 minutes at the rates of the list', () => {
    expect(estimateStepsMinutes(essentialSteps)).toBeLessThanOrEqual(30);
  });

  it('mentions no other lesson, and nothing that only another lesson explains', async () => {
    const text = JSON.stringify(essentialSteps, (key, value) => (key === 'picture' ? null : value));
    const titles = (await loadCourseLessons()).flatMap(({ title }) => Object.values(title!));
    expect(titles.filter((title) => text.includes(`“${title}”`))).toEqual([]);
    expect(text).not.toMatch(/two servers|CheckQuorum|Figure|nextIndex|matchIndex|RPC|一课/);
  });

  it('leads through 37 numbered steps to its summary, and finishes no lesson', async () => {
    const raftarium = await visit();
    const places = [];
    for (let number = 1; number <= 37; number++) {
      const state = raftarium.store.getState();
      const { step } = activeLessonStep(state)!.progress;
      expect(shortPathStepNumber({ runDescription: state.runDescription!, step })).toBe(number);
      places.push(await move(raftarium, 'onAdvance'));
    }
    expect(places.filter((place) => !/ [2-9]$/.test(place))).toEqual([
      'leader 1',
      'write 1',
      'leader-dies 1',
      'two-leaders 1',
      'five-logs 1',
      'summary',
    ]);
    expect(lessons.filter(isLessonFinished)).toEqual([]);
    expect(placeOf(await visit())).toBe('summary');
    expect(placeOf(await visit('five-logs'))).toBe('five-logs 7');
  });

  it('goes back to the last essential step of the previous lesson, and not before its start', async () => {
    const raftarium = await visit();
    expect(await move(raftarium, 'onStepBack')).toBe('majority 1');
    await advance(raftarium, 4);
    expect(await move(raftarium, 'onStepBack')).toBe('majority 4');
  });

  it('continues where the learner stopped, and so does each whole lesson', async () => {
    await advance(await visit(), 6);
    expect(placeOf(await visit())).toBe('leader 3');
    expect(placeOf(await visit('leader'))).toBe('leader 3');
    expect(placeOf(await visit('majority'))).toBe('majority 5');
  });

  it('starts after the essential steps that were taken in a whole lesson', async () => {
    const whole = await visit('majority');
    await advance(whole, 4);
    expect(placeOf(whole)).toBe('majority 5');
    expect(placeOf(await visit())).toBe('leader 1');
  });

  it('returns a finished lesson to its result', async () => {
    saveCurrentStep(lessons[0]!, 9);
    const raftarium = await visit();
    openLessonStep(raftarium, lessons[0]!, 3);
    await continueShortPath(raftarium, lessons[0]!);
    expect(placeOf(await visit('majority'))).toBe('majority 10');
  });

  it('goes on after the rest of a lesson, without its goal', async () => {
    const raftarium = await visit();
    openLessonStep(raftarium, lessons[0]!, 9);
    expect(goalOfferedBy(raftarium.store.getState())).toBeUndefined();
    expect(await move(raftarium, 'onAdvance')).toBe('leader 1');
  });

  it('is left when the open lesson is opened by itself', async () => {
    const raftarium = await visit();
    const { isOnShortPath: _, ...whole } = lessons[0]!;
    openLessonStep(raftarium, whole, 3);
    expect(await move(raftarium, 'onAdvance')).toBe('majority 5');
  });

  it('saves the same file as the lesson, and is rejoined after a reload', async () => {
    const [onPath, restored] = [await visit(), await visit('majority')];
    expect(formatRunFile(toRunDocument(onPath))).toBe(formatRunFile(toRunDocument(restored)));
    rejoinShortPath(restored);
    await advance(restored, 4);
    expect(placeOf(restored)).toBe('leader 1');
  });
});
