import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  readScenario,
  type ScenarioDocument,
  type Subject,
} from '../../../src/teaching/scenarios/document.js';
import { faultsOf } from '../../../src/teaching/scenarios/validate-lesson.js';
import { lessonNames } from '../../../src/teaching/scenarios/lessons.js';
import { documentOf } from '../../../src/app/store/run-document.js';
import { fromFile, toFile } from '../../../src/formats/run-file.js';
import { opening } from '../../../src/app/store/default-run.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { placeOf, stepsIn } from '../../../src/app/features/lesson/places.js';
import {
  firstSteps,
  putSteps,
  stepsOf,
  tell,
  withMark,
} from '../../../src/app/features/lesson/making.js';
import { once } from '../../../src/app/features/lesson/once.js';
import { forget, progressIn, rememberStep } from '../../../src/app/features/lesson/progress.js';
import { questionsIn } from '../../../src/teaching/scenarios/questions.js';
import reasons from '../../../src/teaching/scenarios/reasons.json';
import { courseOf, dueOf, isTaken } from '../../../src/app/features/lesson/syllabus.js';
import {
  act,
  answer,
  comeBack,
  stepHere,
  takeStep,
} from '../../../src/app/features/lesson/lesson-runner.js';
import { preferences } from '../../support/preferences.js';

function subjectOf(name: string): Subject {
  const read = readScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(name);
  return read.value.subject!;
}

/** A learner at a step of a lesson. */
function taking(name = 'majority', step = 0): { raftarium: Raftarium; subject: Subject } {
  const raftarium = createRaftarium(opening, preferences);
  const subject = subjectOf(name);
  takeStep(raftarium, subject, step);
  untilStopped(raftarium);
  return { raftarium, subject };
}

/** Plays frame by frame until the run stops. Returns the elapsed real time in ms. */
function untilStopped(raftarium: Raftarium): number {
  let now = 0;
  while (raftarium.store.getState().playing && now < 60_000) raftarium.tick(16, (now += 16));
  return now;
}

const here = (raftarium: Raftarium) => stepHere(raftarium.store.getState())!;
const place = (raftarium: Raftarium) => raftarium.store.getState().moment.world;

describe('A lesson', () => {
  it.each(lessonNames)(
    'can be completed with only answers and actions, and never plays for 12 seconds without stopping: %s',
    (name) => {
      const { raftarium, subject } = taking(name);
      const steps = stepsIn(subject.lesson!);
      const taken: number[] = [];
      for (let presses = 0; presses < 4 * steps; presses++) {
        const { phase, taking: now } = here(raftarium);
        if (phase === 'over') {
          taken.push(now.step);
          if (now.step === steps - 1) break;
        }
        if (phase === 'asks') answer(raftarium, 0);
        else if (phase === 'acts') act(raftarium);
        // A violation stops the run. Play then continues, as it does between steps.
        else raftarium.play();
        expect(untilStopped(raftarium)).toBeLessThan(12_000);
      }
      expect(taken).toEqual(Array.from({ length: steps }, (_, i) => i));
    },
  );

  it('waits for the requested action, and accepts an equivalent command', () => {
    const { raftarium } = taking();
    expect(here(raftarium).phase).toBe('acts');
    expect(place(raftarium).events + 1).toBe(here(raftarium).stretch.acts);
    // The step says "to S1". A request to the leader is equivalent, since S1 leads.
    raftarium.request('SET x = 1');
    untilStopped(raftarium);
    expect(here(raftarium).phase).toBe('over');
    expect(raftarium.run().branches).toHaveLength(1);
  });

  it('can be stepped through to its end, and back, with the clicker alone', () => {
    const { raftarium, subject } = taking();
    const steps = stepsIn(subject.lesson!);
    const seen = new Set<string>();
    for (let presses = 0; presses < 4 * steps; presses++) {
      const { phase, taking: now } = here(raftarium);
      seen.add(`${now.step} ${phase}`);
      raftarium.stepOver(1);
    }
    expect(seen).toContain('2 asks');
    expect(seen).toContain(`${steps - 1} over`);
    // First back to the question, and only then to the previous step.
    raftarium.stepOver(-1);
    expect(here(raftarium)).toMatchObject({ phase: 'asks', taking: { step: steps - 1 } });
    raftarium.stepOver(-1);
    expect(here(raftarium).taking.step).toBe(steps - 2);
  });

  it('steps on to the next lesson, back to the previous one, and from the last one to the list', async () => {
    const titleNow = () => raftarium.store.getState().subject?.title;
    await courseOf();
    const [first, second, last] = ['one-two', 'majority', 'own-term'].map(subjectOf);
    const { raftarium } = taking('one-two', stepsIn(first!.lesson!) - 1);
    raftarium.stepOver(1);
    raftarium.stepOver(1);
    await expect.poll(titleNow).toEqual(second!.title);
    expect(here(raftarium).taking.step).toBe(0);
    untilStopped(raftarium);
    raftarium.stepOver(-1);
    await expect.poll(titleNow).toEqual(first!.title);
    expect(here(raftarium).taking.step).toBe(stepsIn(first!.lesson!) - 1);
    takeStep(raftarium, last!, stepsIn(last!.lesson!) - 1);
    raftarium.stepOver(1);
    raftarium.stepOver(1);
    await expect.poll(() => raftarium.store.getState().sheet).toBe('lessons');
  });

  it('starts a detour when the learner does something else, and returns to the same moment', () => {
    const { raftarium } = taking();
    const left = place(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(here(raftarium).phase).toBe('away');
    raftarium.play();
    for (let now = 0; now < 5000; now += 16) raftarium.tick(16, now);
    expect(place(raftarium).time).toBeGreaterThan(left.time);
    expect(documentOf(raftarium).subject).toBeUndefined();
    comeBack(raftarium);
    untilStopped(raftarium);
    expect(place(raftarium)).toEqual(left);
    expect(here(raftarium).phase).toBe('acts');
    expect(documentOf(raftarium).subject?.lesson).toBeDefined();
  });

  it('waits at a question, accepts a number key as the answer, and asks again when the step is reopened', () => {
    const { raftarium, subject } = taking('majority', 2);
    expect(here(raftarium).phase).toBe('asks');
    const { tool } = raftarium.store.getState();
    expect(tool?.choice?.(3)).toBeNull();
    tool?.choice?.(2)?.();
    expect(here(raftarium).taking.said).toEqual({ 2: 1 });
    // A learner who goes back is asked again.
    takeStep(raftarium, subject, 2);
    expect(here(raftarium).phase).toBe('asks');
  });
});

const finish = (subject: Subject) => rememberStep(subject, stepsIn(subject.lesson!) - 1);

describe('A course test', () => {
  it('is due only when all lessons are finished, and is then one that was not taken yet', () => {
    const all = ['one-two', 'majority'].map(subjectOf);
    const forms = ['../tests/test-a', '../tests/test-b'].map(subjectOf);
    for (const subject of [...all, ...forms]) forget(subject);
    expect(dueOf(all, forms)).toBeUndefined();
    finish(forms[0]!);
    expect(dueOf(all, forms)).toBeUndefined();
    finish(all[0]!);
    expect(dueOf(all, forms)).toBeUndefined();
    finish(all[1]!);
    expect(dueOf(all, forms)).toBe(forms[1]);
    for (const subject of [...all, ...forms]) forget(subject);
  });

  it('has an explanation and a related lesson for every question', () => {
    for (const form of ['../tests/test-a', '../tests/test-b'].map(subjectOf)) {
      const asked = questionsIn(form.lesson!).map(({ id }) => id);
      expect(reasons.map(({ question }) => question)).toEqual(asked);
    }
    for (const { lesson } of reasons) expect(lessonNames).toContain(lesson);
  });

  it('counts a double click as one answer', () => {
    const done: number[] = [];
    for (const detail of [1, 2]) once(() => done.push(detail))({ detail });
    expect(done).toEqual([1]);
  });

  it('allows changing an answer until the last question is answered', () => {
    const { raftarium, subject } = taking('../tests/test-a');
    const last = stepsIn(subject.lesson!) - 1;
    answer(raftarium, 0);
    raftarium.stepOver(-1);
    expect(here(raftarium)).toMatchObject({ phase: 'asks', taking: { step: 0 } });
    for (let step = 0; step <= last; step++) answer(raftarium, 1);
    expect(progressIn(subject).answers[0]).toBe(1);
    raftarium.stepOver(-1);
    expect(here(raftarium)).toMatchObject({ phase: 'over', taking: { step: last } });
    takeStep(raftarium, subject, 0);
    answer(raftarium, 0);
    expect(progressIn(subject).answers[0]).toBe(1);
    expect(isTaken(subject)).toBe(true);
  });
});

describe('A lesson made from a run', () => {
  it('has a step for each action, and can be saved, taken and edited again', () => {
    const raftarium = createRaftarium({ seed: 1 }, preferences);
    raftarium.moveBy(300);
    raftarium.request('SET x = 5');
    raftarium.moveBy(150);
    raftarium.dispatch({ do: 'kill', node: 'S3' });
    raftarium.moveBy(400);
    tell(raftarium, { title: 'Mine', marks: withMark(undefined, 449) });
    putSteps(
      raftarium,
      firstSteps(raftarium, (command) => command.do),
    );
    const { ok, value } = fromFile(toFile(documentOf(raftarium)), 0) as {
      ok: true;
      value: ScenarioDocument;
    };
    expect(ok).toBe(true);
    const subject = value.subject!;
    expect(subject).toMatchObject({ title: 'Mine', marks: { a: 449 } });
    expect(stepsOf(subject).map((step) => step.do)).toEqual(['request', 'kill']);
    const places = [0, 1].map((i) => placeOf(subject.lesson!, i)!);
    expect(places.map(({ step, stretch }) => faultsOf(step, stretch))).toEqual([[], []]);

    const other = createRaftarium({ seed: 2 }, preferences);
    takeStep(other, subject, 1);
    untilStopped(other);
    expect(here(other).phase).toBe('acts');
    act(other);
    untilStopped(other);
    expect(place(other).servers.map(({ status }) => status)).toEqual(['up', 'up', 'down']);
    tell(other, { title: 'Ours' });
    expect(documentOf(other).subject).toMatchObject({ title: 'Ours', lesson: { parts: [{}] } });
    putSteps(other, []);
    expect(documentOf(other).subject?.lesson).toBeUndefined();
  });
});
