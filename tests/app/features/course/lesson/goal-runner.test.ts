// @module-tag slow
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { goalOfferedBy } from '../../../../../src/app/features/course/lesson/offered-goal.js';
import {
  continueSolution,
  makeGoalMove,
  nextWriteLabel,
  openGoal,
} from '../../../../../src/app/features/course/lesson/goal-runner.js';
import {
  activeStepAtPlayhead,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { resumeLessonStep } from '../../../../../src/app/features/course/lesson/open-lesson.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import { loadLessonFile } from '../../../../../src/app/features/course/progress/syllabus.js';
import { loadBestChallengeScores } from '../../../../../src/app/features/course/scenarios/challenge-scores.js';
import { partsHiddenByLesson } from '../../../../../src/app/store/modes/lesson-view.js';
import { visibleHighlight } from '../../../../../src/app/store/playback/visible-highlight.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { lessonGoalOf, type ActiveClass } from '../../../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { endOfTurn } from '../../../../../src/teaching/scenarios/goal-turn.js';
import { LESSON_GOALS } from '../../../../../src/teaching/scenarios/lesson-goals.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { GOAL_BY_LESSON } from '../../../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

type LessonWithGoal = keyof typeof GOAL_BY_LESSON;

beforeEach(() => {
  const items = new Map<string, string>();
  const localStorage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  };
  vi.stubGlobal('window', { localStorage });
  vi.stubGlobal('localStorage', localStorage);
});
afterEach(() => vi.unstubAllGlobals());

async function openLastStep(lesson: LessonWithGoal) {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const description = await loadLessonFile(LESSON_LOADERS[lesson]);
  openLessonStep(raftarium, description, countLessonSteps(description.lesson!) - 1);
  return raftarium;
}

const turnOf = ({ store }: Raftarium) => lessonGoalOf(store.getState().tool)!.turn!;

/** Plays for at most six seconds, which is as long as a student should wait for a turn. */
function playUntilPaused(raftarium: Raftarium): void {
  for (let now = 0; now < 6000 && raftarium.store.getState().playing; now += 100)
    raftarium.tick(100, now);
  expect(raftarium.store.getState().playing).toBe(false);
}

it.each(Object.keys(GOAL_BY_LESSON) as LessonWithGoal[])(
  'After the lesson %s, the run waits after each move, and the solution saves a score',
  async (lesson) => {
    const raftarium = await openLastStep(lesson);
    const name = goalOfferedBy(raftarium.store.getState())!;
    const hidden = partsHiddenByLesson(raftarium.store.getState());
    openGoal(raftarium, name);
    expect(visibleHighlight(raftarium.store.getState())).toBeNull();
    for (const move of LESSON_GOALS[name].solution) {
      expect(loadBestChallengeScores()).toEqual({});
      makeGoalMove(raftarium, move);
      playUntilPaused(raftarium);
      expect(JSON.stringify(raftarium.playhead().moment.world)).toBe(
        JSON.stringify(endOfTurn(turnOf(raftarium)).world),
      );
    }
    expect(loadBestChallengeScores()).toEqual({ [name]: raftarium.branch().actions.length });
    expect(partsHiddenByLesson(raftarium.store.getState())).toEqual(hidden);
  },
);

it('The played solution reaches the goal even if it is hurried, and saves no score', async () => {
  const raftarium = await openLastStep('two-leaders');
  openGoal(raftarium, 'replace-a-write', true);
  for (let i = 0; i < 3; i++) continueSolution(raftarium);
  expect(turnOf(raftarium).outcome?.why).toBe('solved');
  expect(loadBestChallengeScores()).toEqual({});
});

it('A goal carries out a shortcut’s command only if it offers that move', async () => {
  const raftarium = await openLastStep('majority');
  openGoal(raftarium, 'crash-the-most');
  for (const node of ['S1', 'S2']) raftarium.dispatch({ do: 'kill', node });
  expect(raftarium.branch().actions.map(({ timed }) => timed.command)).toEqual([
    { do: 'kill', node: 'S2' },
  ]);
  expect(turnOf(raftarium).move).toEqual({ kind: 'crash', server: 'S2' });
});

it('The button of a goal’s only write keeps its label', async () => {
  const raftarium = await openLastStep('majority');
  openGoal(raftarium, 'crash-the-most');
  const label = () =>
    nextWriteLabel(lessonGoalOf(raftarium.store.getState().tool)!, raftarium.playhead());
  const before = label();
  makeGoalMove(raftarium, { kind: 'write' });
  expect(label()).toBe(before);
});

it('During a goal, the page saves the lesson, and Back returns to its run', async () => {
  const raftarium = await openLastStep('majority');
  const [saved, { origin }] = [scenarioToJson(toRunDocument(raftarium)), raftarium.run()];
  openGoal(raftarium, 'crash-the-most');
  makeGoalMove(raftarium, { kind: 'crash', server: 'S2' });
  expect(scenarioToJson(toRunDocument(raftarium))).toEqual(saved);
  resumeLessonStep(raftarium, raftarium.store.getState().runDescription!);
  expect(raftarium.run().origin).toEqual(origin);
  expect(activeStepAtPlayhead(raftarium)).not.toBeNull();
});

it('A planned class and a teacher’s lesson offer no goal', async () => {
  const state = (await openLastStep('majority')).store.getState();
  const { runDescription } = state;
  const lesson = { ...runDescription!.lesson!, name: null };
  expect(
    goalOfferedBy({ ...state, presenting: true, activeClass: {} as ActiveClass }),
  ).toBeUndefined();
  expect(
    goalOfferedBy({
      ...state,
      runDescription: { ...runDescription!, title: 'A majority', lesson },
    }),
  ).toBeUndefined();
});
