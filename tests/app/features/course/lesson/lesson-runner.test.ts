import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { visibleClientRequests } from '../../../../../src/core/history/tracked-client-requests.js';
import { localizeText } from '../../../../../src/i18n/localized-text.js';
import { splitSentences } from '../../../../../src/app/diagrams/headline/headline-text.js';
import { validateLessonStep } from '../../../../../src/teaching/scenarios/validate-lesson.js';
import { LESSON_NAMES } from '../../../../../src/teaching/scenarios/lesson-names.js';
import { isNarratedByLesson } from '../../../../../src/app/store/modes/lesson-view.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { parseRunFile, formatRunFile, parseScenario } from '../../../../../src/formats/run-file.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import {
  locateLessonStep,
  countLessonSteps,
} from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  stepsFromUserActions,
  setLessonSteps,
  currentPartSteps,
  updateRunDescription,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { ignoreDoubleClick } from '../../../../../src/app/features/course/lesson/ignore-double-click.js';
import {
  resetLessonProgress,
  saveCurrentStep,
  saveResultSeen,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { loadLessonProgress } from '../../../../../src/app/features/course/progress/load-progress.js';
import { resumeLesson } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { listLessonQuestions } from '../../../../../src/teaching/scenarios/lesson-questions.js';
import reasons from '../../../../../src/teaching/scenarios/reasons.json';
import {
  loadCourseLessons,
  findEndOfCourseTest,
  isLessonFinished,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import {
  performLessonAction,
  answerLessonQuestion,
  activeLessonStep,
  goToNextStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

function readLesson(name: string): RunDescription {
  const read = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(name);
  return read.value.runDescription!;
}

/** A learner at a step of a lesson. */
function startLesson(
  name = 'majority',
  step = 0,
): { raftarium: Raftarium; runDescription: RunDescription } {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  const runDescription = readLesson(name);
  openLessonStep(raftarium, runDescription, step);
  playUntilStopped(raftarium);
  return { raftarium, runDescription };
}

/** Plays frame by frame until the run stops. Returns the elapsed real time in ms. */
function playUntilStopped(raftarium: Raftarium): number {
  let elapsed = 0;
  while (raftarium.store.getState().playing && elapsed < 60_000)
    raftarium.tick(16, (elapsed += 16));
  return elapsed;
}

const activeStep = (raftarium: Raftarium) => activeLessonStep(raftarium.store.getState())!;
const worldOf = (raftarium: Raftarium) => raftarium.store.getState().moment.world;

describe('A lesson', () => {
  it.each(LESSON_NAMES)(
    'plays each step to its end without skipping, and never for 16 seconds without stopping: %s',
    { tags: 'slow' },
    (name) => {
      const { raftarium, runDescription } = startLesson(name);
      const steps = countLessonSteps(runDescription.lesson!);
      const taken: number[] = [];
      for (let presses = 0; presses < 4 * steps; presses++) {
        const { phase, progress: now } = activeStep(raftarium);
        if (phase === 'complete') {
          taken.push(now.step);
          if (now.step === steps - 1) break;
        }
        if (phase === 'awaiting-answer') answerLessonQuestion(raftarium, 0);
        else if (phase === 'awaiting-action') performLessonAction(raftarium);
        else goToNextStep(raftarium, runDescription);
        expect(playUntilStopped(raftarium)).toBeLessThan(16_000);
        const stopped = activeStep(raftarium);
        const isBeforeAction =
          stopped.phase === 'awaiting-action' && stopped.events + 1 !== stopped.range.acts;
        const hasStalled = stopped.phase === 'running' || isBeforeAction;
        expect({ step: stopped.progress.step, hasStalled }).toEqual({
          step: stopped.progress.step,
          hasStalled: false,
        });
      }
      expect(taken).toEqual(Array.from({ length: steps }, (_, i) => i));
    },
  );

  it('waits for the requested action, and accepts an equivalent command', () => {
    const { raftarium } = startLesson();
    expect(activeStep(raftarium).phase).toBe('awaiting-action');
    expect(worldOf(raftarium).events + 1).toBe(activeStep(raftarium).range.acts);
    // The step says "to S1". A request to the leader is equivalent, since S1 leads.
    raftarium.sendClientRequest('SET x = 1');
    playUntilStopped(raftarium);
    expect(activeStep(raftarium).phase).toBe('complete');
    expect(raftarium.run().branches).toHaveLength(1);
  });

  it(
    'can be stepped through to its end, and back, with the clicker alone',
    { tags: 'slow' },
    () => {
      const { raftarium, runDescription } = startLesson();
      const steps = countLessonSteps(runDescription.lesson!);
      const seen = new Set<string>();
      for (let presses = 0; presses < 4 * steps; presses++) {
        const { phase, progress: now } = activeStep(raftarium);
        seen.add(`${now.step} ${phase}`);
        raftarium.stepOver(1);
      }
      expect(seen).toContain('2 awaiting-answer');
      expect(seen).toContain(`${steps - 1} complete`);
      // First back to the question, and only then to the previous step.
      raftarium.stepOver(-1);
      expect(activeStep(raftarium)).toMatchObject({
        phase: 'awaiting-answer',
        progress: { step: steps - 1 },
      });
      raftarium.stepOver(-1);
      expect(activeStep(raftarium).progress.step).toBe(steps - 2);
    },
  );

  it('steps on to the next lesson, back to the previous one, and from the last one to a test', async () => {
    const titleNow = () => raftarium.store.getState().runDescription?.title;
    await loadCourseLessons();
    const [first, second, last] = ['one-two', 'majority', 'figure-2'].map(readLesson);
    const { raftarium } = startLesson('one-two', countLessonSteps(first!.lesson!) - 1);
    raftarium.stepOver(1);
    raftarium.stepOver(1);
    await expect.poll(titleNow).toEqual(second!.title);
    expect(activeStep(raftarium).progress.step).toBe(0);
    playUntilStopped(raftarium);
    raftarium.stepOver(-1);
    await expect.poll(titleNow).toEqual(first!.title);
    expect(activeStep(raftarium).progress.step).toBe(countLessonSteps(first!.lesson!) - 1);
    openLessonStep(raftarium, last!, countLessonSteps(last!.lesson!) - 1);
    raftarium.stepOver(1);
    await expect.poll(() => activeStep(raftarium).lesson.name).toBe('test-a');
  });

  it('starts a detour when the learner does something else, and returns to the same moment', () => {
    const { raftarium } = startLesson();
    const left = worldOf(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(activeStep(raftarium).phase).toBe('other-branch');
    raftarium.play();
    for (let now = 0; now < 5000; now += 16) raftarium.tick(16, now);
    expect(worldOf(raftarium).time).toBeGreaterThan(left.time);
    expect(toRunDocument(raftarium).runDescription).toBeUndefined();
    raftarium.endDetour();
    playUntilStopped(raftarium);
    expect(worldOf(raftarium)).toEqual(left);
    expect(activeStep(raftarium).phase).toBe('awaiting-action');
    expect(toRunDocument(raftarium).runDescription?.lesson).toBeDefined();
  });

  it('leaves the learner’s branch on the first Exit, and the lesson on the second', () => {
    const { raftarium } = startLesson();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.exit();
    expect(activeStep(raftarium).phase).toBe('awaiting-action');
    raftarium.exit();
    expect(raftarium.store.getState()).toMatchObject({ runDescription: null, tool: null });
  });

  it.each([
    ['majority', true],
    ['write', false],
  ] as const)(
    'shows the run’s headlines on a detour only once terms are explained (%s)',
    (name, staysNarrated) => {
      const { raftarium } = startLesson(name);
      expect(isNarratedByLesson(raftarium.store.getState())).toBe(true);
      raftarium.dispatch({ do: 'kill', node: 'S3' });
      expect(isNarratedByLesson(raftarium.store.getState())).toBe(staysNarrated);
    },
  );

  it('waits at a question, accepts a number key as the answer, and asks again when the step is reopened', () => {
    const { raftarium, runDescription } = startLesson('majority', 2);
    expect(activeStep(raftarium).phase).toBe('awaiting-answer');
    const { tool } = raftarium.store.getState();
    expect(tool?.actionForDigit?.(3)).toBeNull();
    tool?.actionForDigit?.(2)?.();
    expect(activeStep(raftarium).progress.said).toEqual({ 2: 1 });
    // A learner who goes back is asked again.
    openLessonStep(raftarium, runDescription, 2);
    expect(activeStep(raftarium).phase).toBe('awaiting-answer');
  });
});

function reopen(runDescription: RunDescription): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  resumeLesson(raftarium, runDescription);
  return raftarium;
}

it.each([...LESSON_NAMES, '../tests/test-a'])(
  'A reopened lesson asks only unanswered questions, and shows its result once it is finished: %s',
  { tags: 'slow' },
  (name) => {
    const runDescription = readLesson(name);
    resetLessonProgress(runDescription);
    const steps = runDescription.lesson!.parts.flatMap((part) => part.steps);
    for (const [i, { answers, points }] of steps.entries()) {
      saveCurrentStep(runDescription, i);
      if ((answers ?? points) === undefined) continue;
      const raftarium = reopen(runDescription);
      expect(activeStep(raftarium).phase).toBe('awaiting-answer');
      answerLessonQuestion(raftarium, 1);
      if (runDescription.lesson!.test) continue;
      expect(activeStep(reopen(runDescription)).progress.said).toEqual({ [i]: answers ? 1 : null });
    }
    saveResultSeen(runDescription);
    const finished = reopen(runDescription);
    expect(activeStep(finished).phase).toBe('complete');
    expect(finished.store.getState().playing).toBe(false);
    resetLessonProgress(runDescription);
  },
);

const finish = (runDescription: RunDescription) =>
  saveCurrentStep(runDescription, countLessonSteps(runDescription.lesson!) - 1);

describe('A course test', () => {
  it('is offered only after all lessons are finished, in a version not taken yet', () => {
    const all = ['one-two', 'majority'].map(readLesson);
    const courseTests = ['../tests/test-a', '../tests/test-b'].map(readLesson);
    for (const runDescription of [...all, ...courseTests]) resetLessonProgress(runDescription);
    expect(findEndOfCourseTest(all, courseTests)).toBeUndefined();
    finish(courseTests[0]!);
    expect(findEndOfCourseTest(all, courseTests)).toBeUndefined();
    finish(all[0]!);
    expect(findEndOfCourseTest(all, courseTests)).toBeUndefined();
    finish(all[1]!);
    expect(findEndOfCourseTest(all, courseTests)).toBe(courseTests[1]);
    for (const runDescription of [...all, ...courseTests]) resetLessonProgress(runDescription);
  });

  it('has an explanation and a related lesson for every question', () => {
    const asked = ['../tests/test-a', '../tests/test-b']
      .flatMap((path) => listLessonQuestions(readLesson(path).lesson!))
      .map(({ id }) => id);
    expect(reasons.flatMap(({ questions }) => questions).toSorted((a, b) => a - b)).toEqual(asked);
    for (const { lesson } of reasons) expect(LESSON_NAMES).toContain(lesson);
  });

  it('counts a double click as one answer', () => {
    const done: number[] = [];
    for (const detail of [1, 2]) ignoreDoubleClick(() => done.push(detail))({ detail });
    expect(done).toEqual([1]);
  });

  it('allows changing an answer until the last question is answered', () => {
    const { raftarium, runDescription } = startLesson('../tests/test-a');
    const last = countLessonSteps(runDescription.lesson!) - 1;
    answerLessonQuestion(raftarium, 0);
    raftarium.stepOver(-1);
    expect(activeStep(raftarium)).toMatchObject({
      phase: 'awaiting-answer',
      progress: { step: 0 },
    });
    for (let step = 0; step <= last; step++) answerLessonQuestion(raftarium, 1);
    expect(loadLessonProgress(runDescription).answers[0]).toBe(1);
    raftarium.stepOver(-1);
    expect(activeStep(raftarium)).toMatchObject({ phase: 'complete', progress: { step: last } });
    openLessonStep(raftarium, runDescription, 0);
    answerLessonQuestion(raftarium, 0);
    expect(loadLessonProgress(runDescription).answers[0]).toBe(1);
    expect(isLessonFinished(runDescription)).toBe(true);
  });
});

describe('A lesson made from a run', () => {
  it('has a step for each action, and can be saved, taken and edited again', () => {
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    raftarium.seekBy(300);
    raftarium.sendClientRequest('SET x = 5');
    raftarium.seekBy(150);
    raftarium.dispatch({ do: 'kill', node: 'S3' });
    raftarium.seekBy(400);
    updateRunDescription(raftarium, { title: 'Mine', marks: { a: 449 } });
    setLessonSteps(
      raftarium,
      stepsFromUserActions(raftarium, (command) => command.do),
    );
    const { ok, value } = parseRunFile(formatRunFile(toRunDocument(raftarium)), 0) as {
      ok: true;
      value: ScenarioDocument;
    };
    expect(ok).toBe(true);
    const runDescription = value.runDescription!;
    expect(runDescription).toMatchObject({ title: 'Mine', marks: { a: 449 } });
    expect(currentPartSteps(runDescription).map((step) => step.do)).toEqual(['request', 'kill']);
    const places = [0, 1].map((i) => locateLessonStep(runDescription.lesson!, i)!);
    expect(places.map(({ step, range }) => validateLessonStep(step, range))).toEqual([[], []]);

    const other = createRaftarium({ seed: 2 }, returningVisitorPreferences);
    openLessonStep(other, runDescription, 1);
    playUntilStopped(other);
    expect(activeStep(other).phase).toBe('awaiting-action');
    performLessonAction(other);
    playUntilStopped(other);
    expect(worldOf(other).servers.map(({ status }) => status)).toEqual(['up', 'up', 'down']);
    updateRunDescription(other, { title: 'Ours' });
    expect(toRunDocument(other).runDescription).toMatchObject({
      title: 'Ours',
      lesson: { parts: [{}] },
    });
    setLessonSteps(other, []);
    expect(toRunDocument(other).runDescription?.lesson).toBeUndefined();
  });
});

it('No lesson opens with a sentence about a client that is not drawn', { tags: 'slow' }, () => {
  const faulty = LESSON_NAMES.filter((name) => {
    const state = startLesson(name).raftarium.store.getState();
    const { say = '', ask = '' } = activeLessonStep(state)!.step;
    const speaksOfClient = [say, ask]
      .flatMap((text) => splitSentences(localizeText(text, 'en')))
      .some((sentence) => /\b(client|user)(?! will)/.test(sentence));
    return speaksOfClient && visibleClientRequests(state.moment).length === 0;
  });
  expect(faulty).toEqual([]);
});
