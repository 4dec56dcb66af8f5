import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { readScenario, type Subject } from '../../../src/teaching/scenarios/document.js';
import { lessonNames, tests } from '../../../src/teaching/scenarios/lessons.js';
import { questionsIn } from '../../../src/teaching/scenarios/questions.js';
import type { Wording } from '../../../src/teaching/scenarios/steps.js';
import { fromLine, scoreOf, toLine } from '../../../src/formats/lesson-result.js';
import { submittedIn } from '../../../src/formats/parse-results.js';

/** Data from the first release: a learner's storage after three lessons, and the submitted lines. */
const saved = JSON.parse(readFileSync('tests/app/views/progress.json', 'utf8')) as {
  readonly storage: string;
  readonly lines: readonly string[];
};

const LESSONS = lessonNames.map((name) => [name, `lessons/${name}`] as const);
const TESTS = Object.keys(tests).map((name) => [name, `tests/${name}`] as const);

function subjectIn(path: string): Subject {
  const read = readScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/${path}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(path);
  return read.value.subject!;
}

/** The same lesson with another title, a new question at its beginning, and all answers in reverse order. */
function reworked(subject: Subject): Subject {
  const lesson = subject.lesson!;
  const added = { id: 99, ask: 'New?', answers: [{ say: 'Yes', right: true, reply: '' }] };
  const parts = lesson.parts.map((part, i) => ({
    ...part,
    steps: [
      ...(i === 0 ? [added] : []),
      ...part.steps.map((step) =>
        step.answers === undefined ? step : { ...step, answers: step.answers.toReversed() },
      ),
    ],
  }));
  return { ...subject, title: 'Another title', lesson: { ...lesson, parts } };
}

const english = (wording: Wording) => (typeof wording === 'string' ? wording : wording.en!);

/** The progress known to a new page with this storage. */
async function pageWith(storage: string) {
  vi.resetModules();
  const kept = new Map([['raftarium.lessons', storage]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  });
  const progress = await import('../../../src/app/features/lesson/progress.js');
  const checking = await import('../../../src/app/features/lesson/checking.js');
  return { ...progress, ...checking, stored: () => kept.get('raftarium.lessons') ?? '' };
}

beforeEach(() => void vi.unstubAllGlobals());

describe('A built-in lesson or test', () => {
  it.each([...LESSONS, ...TESTS])(
    'has a stable name, and explicit unique ids for its questions and answers: %s',
    (name, path) => {
      const file = readFileSync(`src/teaching/scenarios/${path}.json`, 'utf8');
      const { lesson } = subjectIn(path);
      expect(lesson!.name).toBe(name);
      const questions = questionsIn(lesson!);
      for (const all of [questions, ...questions.map(({ answers }) => answers)]) {
        expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
      }
      // Each is in the file, because a position could change.
      const count = questions.reduce((sum, { answers }) => sum + answers.length, questions.length);
      expect(file.match(/"id": \d+/g)).toHaveLength(count);
    },
  );
});

describe('Progress saved by the first release', () => {
  const [majority, leader, test] = ['lessons/majority', 'lessons/leader', 'tests/test-a'].map(
    subjectIn,
  ) as [Subject, Subject, Subject];

  it.each([
    ['unchanged', (subject: Subject) => subject],
    ['reworked', reworked],
  ])('is loaded for a lesson that is %s', async (_, now) => {
    const page = await pageWith(saved.storage);
    expect(page.hasBegun()).toBe(true);
    const saidIn = (subject: Subject) =>
      page.answeredIn(now(subject)).flatMap(({ id, said }) => (id === 99 ? [] : [said]));
    expect(saidIn(majority)).toEqual([1, 0, 2, 1, 0]);
    expect(saidIn(leader)).toEqual([2, 1, 0, 0, 0, ...Array<undefined>(5)]);
    expect(saidIn(test)).toEqual([1, 0, 2, 0, 0, 1, 2, 0, 0, 2, 1, 0, 0, 1]);
    const done = [majority, leader, test].map((subject) => page.progressIn(now(subject)).done);
    expect(done).toEqual([true, false, true]);
  });

  it('is merged with new answers, also after a reload', async () => {
    const page = await pageWith(saved.storage);
    const moved = reworked(leader);
    const [open] = page.answeredIn(moved).filter(({ id, said }) => id !== 99 && said === undefined);
    // The answer that is now first was the last one.
    page.rememberAnswer(moved, open!.step, 0);
    const again = await pageWith(page.stored());
    const said = again.answeredIn(leader).find(({ id }) => id === open!.id);
    expect(said?.said).toBe(said!.answers.length - 1);
    expect(again.answeredIn(leader)[0]?.said).toBe(2);
  });

  it('shows the teacher the answers that were given, even after the lesson was revised', async () => {
    const page = await pageWith('{}');
    expect(submittedIn(saved.lines.join('\n')).map(({ line }) => line)).toEqual(saved.lines);
    const results = saved.lines.map((line) => fromLine(line)!);
    expect(results.map(scoreOf)).toEqual([
      { right: 1, questions: 5 },
      { right: 3, questions: 10 },
      { right: 10, questions: 14 },
    ]);
    const now = [majority, leader, test].map(reworked);
    for (const [i, result] of results.entries()) {
      const before = [majority, leader, test][i]!.lesson!;
      const subject = page.subjectOf(result, now);
      expect(subject).toBe(now[i]);
      const told = page.toldIn(result, subject, english, { question: String, answer: String });
      const answered = questionsIn(before).flatMap(({ answers }, id) => {
        const said = result.first[id];
        return said == null ? [] : [english(answers[said]!.say)];
      });
      expect(told.flatMap(({ said }) => said ?? [])).toEqual(answered);
    }
    // A challenge may have the name of a lesson.
    const challenge = { ...results[0]!, about: 'majority', run: 'x' };
    expect(page.subjectOf(fromLine(toLine(challenge))!, now)).toBeUndefined();
  });
});

describe('A learner who goes back', () => {
  it('keeps the furthest step reached and the free-text answers', async () => {
    const { rememberStep, rememberText, reachedIn, progressIn } = await pageWith('{}');
    const subject = subjectIn(`lessons/${lessonNames[1]}`);
    rememberStep(subject, 6);
    rememberText(subject, 6, 'Two majorities overlap.');
    rememberStep(subject, 1);
    expect([progressIn(subject).step, reachedIn(subject)]).toEqual([1, 6]);
    expect(progressIn(subject).wrote).toEqual({ 6: 'Two majorities overlap.' });
  });
});

describe('A learner who starts over', () => {
  it('submits the number of restarts, also after a reload', async () => {
    const subject = subjectIn('lessons/majority');
    const { step } = questionsIn(subject.lesson!)[0]!;
    async function submitted() {
      const { resultOf } = await import('../../../src/app/features/lesson/hand-in.js');
      return fromLine(toLine({ ...resultOf(subject, english), who: 'Ada', word: '', run: null }));
    }
    const page = await pageWith('{}');
    // Without answers, there is nothing to clear.
    page.forget(subject);
    page.rememberAnswer(subject, step, 0);
    expect(await submitted()).not.toHaveProperty('restarts');
    page.forget(subject);
    page.rememberAnswer(subject, step, 1);
    expect(await submitted()).toHaveProperty('restarts', 1);
    (await pageWith(page.stored())).forget(subject);
    expect(await submitted()).toHaveProperty('restarts', 2);
  });
});

it('Progress is reported as unsaved when the browser refuses to store it', async () => {
  const { rememberStep, isSaved } = await pageWith('{}');
  const subject = subjectIn('lessons/majority');
  rememberStep(subject, 0);
  expect(isSaved()).toBe(true);
  vi.stubGlobal('localStorage', undefined);
  rememberStep(subject, 1);
  expect(isSaved()).toBe(false);
});
