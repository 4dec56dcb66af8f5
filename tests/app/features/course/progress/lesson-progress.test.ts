import { readFileSync } from 'node:fs';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { questionChecksumOf } from '../../../../../src/app/features/course/progress/built-in-lesson.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { COURSE_EXAM_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import { LESSON_NAMES } from '../../../../../src/teaching/scenarios/lesson-names.js';
import earlierQuestions from '../../../../../src/formats/migrations/records/earlier-questions.json';
import { listLessonQuestions } from '../../../../../src/teaching/scenarios/lesson-questions.js';
import type { LocalizedText } from '../../../../../src/teaching/scenarios/localized-text.js';
import { parseResultLine } from '../../../../../src/formats/parse-result-line.js';
import {
  scoreLessonResult,
  formatResultLine,
  type LessonResult,
} from '../../../../../src/formats/lesson-result.js';
import { assignmentKeyOf } from '../../../../../src/app/features/teacher-tools/marking/mark-result.js';
import { findResultLines, oldResultOf } from '../../../../support/result-lines.js';
import { readReleasedLesson } from '../../../../support/released-lessons.js';

/** Data from the first release: a learner's storage after three lessons, and the submitted lines. */
const saved = JSON.parse(
  readFileSync('tests/app/features/course/progress/first-release-progress.json', 'utf8'),
) as {
  readonly storage: string;
  readonly lines: readonly string[];
};

const LESSONS = LESSON_NAMES.map((name) => [name, `lessons/${name}`] as const);
const TESTS = Object.keys(COURSE_EXAM_LOADERS).map((name) => [name, `tests/${name}`] as const);

function readLesson(path: string): RunDescription {
  const read = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/${path}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(path);
  return read.value.runDescription!;
}

/** The same lesson with another title, a new question at its beginning, and all answers in reverse order. */
function reworked(runDescription: RunDescription): RunDescription {
  const lesson = runDescription.lesson!;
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
  return { ...runDescription, title: 'Another title', lesson: { ...lesson, parts } };
}

const english = (wording: LocalizedText) => (typeof wording === 'string' ? wording : wording.en!);

function withoutVersion(description: RunDescription): RunDescription {
  const { version: _, ...rest } = description;
  return rest;
}

/** The changed lessons of this file stand in for other releases' wordings, which the page knows by their checksums. */
function listStandIns(): readonly RunDescription[] {
  const firstVersions = [
    readLesson('lessons/majority'),
    withoutVersion(readLesson('lessons/leader')),
    readLesson('tests/test-a'),
  ];
  const rewrites = ['fourth-server', 'only-once'].map(rewritten);
  return [
    reorderedFiveLogs(),
    ...firstVersions,
    ...firstVersions.map(reworked),
    ...rewrites,
    ...rewrites.map(withoutVersion),
  ];
}

let standIns: readonly (readonly [name: string, checksum: string])[] | undefined;

// Later files must not get the list of checksums that `loadPageWith` has changed.
afterAll(() => void vi.resetModules());

/** The progress known to a new page with this storage. */
async function loadPageWith(storage: string) {
  vi.resetModules();
  const items = new Map([['raftarium.lessons', storage]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  });
  standIns ??= listStandIns().map((one) => [one.lesson!.name!, questionChecksumOf(one)]);
  const known: Record<string, string[]> = (
    await import('../../../../../src/teaching/scenarios/question-checksums.json')
  ).default;
  for (const [name, checksum] of standIns) known[name]!.unshift(checksum);
  const progress =
    await import('../../../../../src/app/features/course/progress/progress-storage.js');
  const loading = await import('../../../../../src/app/features/course/progress/load-progress.js');
  const records = await import('../../../../../src/app/features/course/progress/record-storage.js');
  const checking =
    await import('../../../../../src/app/features/teacher-tools/marking/analyze-student-results.js');
  return {
    ...progress,
    ...loading,
    ...records,
    ...checking,
    stored: () => items.get('raftarium.lessons') ?? '',
  };
}

beforeEach(() => void vi.unstubAllGlobals());

describe('A built-in lesson or test', { tags: 'slow' }, () => {
  it.each([...LESSONS, ...TESTS])(
    'has a stable name, and explicit unique ids for its questions and answers: %s',
    (name, path) => {
      const file = readFileSync(`src/teaching/scenarios/${path}.json`, 'utf8');
      const { lesson } = readLesson(path);
      expect(lesson!.name).toBe(name);
      const questions = listLessonQuestions(lesson!);
      for (const all of [questions, ...questions.map(({ answers }) => answers)]) {
        expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
      }
      // Each is in the file, because a position could change.
      const count = questions.reduce((sum, { answers }) => sum + answers.length, questions.length);
      expect(file.match(/"id": \d+/g)).toHaveLength(count);
    },
  );
});

/** The lesson on five logs as in an old link: its first version, after its steps were reordered. */
function reorderedFiveLogs(): RunDescription {
  const { version: _, ...description } = readLesson('lessons/five-logs');
  const lesson = description.lesson!;
  const answers = [{ say: 'Yes', right: true, reply: '' }];
  const steps = [6, 7, 8, 9, 0, 1, 2, 3, 4, 5, null, 10, null].map((id) =>
    id === null ? {} : { id, answers },
  );
  return { ...description, lesson: { ...lesson, parts: [{ ...lesson.parts[0]!, steps }] } };
}

describe('Progress saved before a lesson was reordered', () => {
  it.each([
    ['five-logs', 3, 3, 0],
    ['five-logs', 8, 8, 2],
    ['five-logs', 9, 10, 10],
    ['five-logs', 11, 10, 11],
    ['five-logs', 12, 11, 12],
    ['majority', 1, 0, 1],
    ['majority', 4, 1, 3],
    ['majority', 7, 3, 7],
  ])(
    'in %s at step %i with %i answers continues at step %i',
    { tags: 'slow' },
    async (name, step, count, expected) => {
      const answers = Object.fromEntries(Array.from({ length: count }, (_, id) => [id, 1]));
      const before = { step, began: 1, done: step === 12, answers, wrote: { 12: 'It retries.' } };
      const page = await loadPageWith(JSON.stringify({ [name]: before }));
      const lesson = name === 'five-logs' ? reorderedFiveLogs() : readLesson(`lessons/${name}`);
      expect(page.loadLessonProgress(lesson)).toEqual({
        ...before,
        step: expected,
      });
    },
  );

  it('is not moved in a later version of the lesson', async () => {
    const page = await loadPageWith('{"five-logs@3":{"step":3,"began":1,"answers":{}}}');
    expect(page.loadLessonProgress(readLesson('lessons/five-logs')).step).toBe(3);
  });

  it('is moved only once', async () => {
    const lesson = reorderedFiveLogs();
    const page = await loadPageWith('{"five-logs":{"step":3,"began":1,"done":false,"answers":{}}}');
    page.saveCurrentStep(lesson, 2);
    expect((await loadPageWith(page.stored())).loadLessonProgress(lesson).step).toBe(2);
  });
});

describe('Progress saved by the first release', () => {
  const [majority, test] = [readLesson('lessons/majority'), readLesson('tests/test-a')];
  // A link from that release contains the lesson without a version.
  const { version: _version, ...leader } = readLesson('lessons/leader');

  it.each([
    ['unchanged', (runDescription: RunDescription) => runDescription],
    ['reworked', reworked],
  ])('is loaded for a lesson that is %s', async (_, revised) => {
    const page = await loadPageWith(saved.storage);
    const savedAnswers = (runDescription: RunDescription) =>
      page
        .questionsWithSavedAnswers(revised(runDescription))
        .flatMap(({ id, answerId }) => (id === 99 ? [] : [answerId]));
    expect(savedAnswers(majority)).toEqual([1, 0, 2, 1, 0]);
    expect(savedAnswers(leader)).toEqual([2, 1, 0, 0, 0, ...Array<undefined>(5)]);
    expect(savedAnswers(test)).toEqual([1, 0, 2, 0, 0, 1, 2, 0, 0, 2, 1, 0, 0, 1]);
    const done = [majority, leader, test].map(
      (runDescription) => page.loadLessonProgress(revised(runDescription)).done,
    );
    expect(done).toEqual([true, false, true]);
  });

  it('is merged with new answers, also after a reload', async () => {
    const page = await loadPageWith(saved.storage);
    const moved = reworked(leader);
    const [open] = page
      .questionsWithSavedAnswers(moved)
      .filter(({ id, answerId }) => id !== 99 && answerId === undefined);
    // The answer that is now first was the last one.
    page.saveLessonAnswer(moved, open!.step, 0);
    const again = await loadPageWith(page.stored());
    const question = again.questionsWithSavedAnswers(leader).find(({ id }) => id === open!.id);
    expect(question?.answerId).toBe(question!.answers.length - 1);
    expect(again.questionsWithSavedAnswers(leader)[0]?.answerId).toBe(2);
  });

  it('shows the teacher the answers that were given, even after the lesson was revised', async () => {
    const page = await loadPageWith('{}');
    expect(findResultLines(saved.lines.join('\n')).map(({ line }) => line)).toEqual(saved.lines);
    const results = saved.lines.map((line) => parseResultLine(line)!);
    expect(results.map(scoreLessonResult)).toEqual([
      { right: 1, questions: 5 },
      { right: 3, questions: 10 },
      { right: 10, questions: 14 },
    ]);
    const revised = [majority, leader, test].map(reworked);
    for (const [i, result] of results.entries()) {
      const before = [majority, leader, test][i]!.lesson!;
      const runDescription = page.findLessonOfResult(result, revised);
      expect(runDescription).toBe(revised[i]);
      const described = page.describeAnswers(result, runDescription, english, {
        question: String,
        answer: String,
      });
      // The first version of the lesson on elections has its own wording.
      const asked =
        before === leader.lesson ? earlierQuestions.leader : listLessonQuestions(before);
      const answered = result.choices.flatMap(({ id, chosen }) =>
        chosen === null ? [] : [english(asked[id]!.answers[chosen]!.say)],
      );
      // The test's tenth question has been replaced since.
      if (before === test.lesson) answered[9] = 'The election timers have to be longer';
      expect(described.flatMap(({ answer }) => answer ?? [])).toEqual(answered);
    }
    // A challenge may have the name of a lesson.
    const challenge = { ...results[0]!, about: 'majority', run: 'x' };
    expect(
      page.findLessonOfResult(parseResultLine(formatResultLine(challenge))!, revised),
    ).toBeUndefined();
  });
});

const rewritten = (name: string) => ({ ...readLesson(`lessons/${name}`), version: 'new' });

describe('A built-in lesson that was rewritten', () => {
  /** In the form of release bf63ec66. */
  const storage = JSON.stringify({
    'fourth-server': { step: 12, began: 1, done: true, answers: { 0: 1, 1: 0 }, reached: 12 },
    'only-once': { step: 7, began: 1, done: false, answers: { 0: 1, 1: 0 }, reached: 7 },
  });

  it('stays finished, also after the learner opens it again', async () => {
    const page = await loadPageWith(storage);
    page.saveCurrentStep(rewritten('fourth-server'), 1);
    const again = await loadPageWith(page.stored());
    expect(again.loadLessonProgress(rewritten('fourth-server')).done).toBe(true);
  });

  it('counts as finished in both halves if it was split, unless only the new first half was finished', async () => {
    const second = readLesson('lessons/joint-consensus');
    expect((await loadPageWith(storage)).loadLessonProgress(second).done).toBe(true);
    const page = await loadPageWith('{}');
    page.saveCurrentStep(readLesson('lessons/fourth-server'), 99);
    expect(page.loadLessonProgress(second).done).toBe(false);
  });

  it('restarts if it was unfinished, while a link to the old version resumes', async () => {
    const page = await loadPageWith(storage);
    const runDescription = rewritten('only-once');
    const { step, done, answers } = page.loadLessonProgress(runDescription);
    expect([step, done, answers]).toEqual([0, false, {}]);
    page.saveCurrentStep(runDescription, 1);
    const { version: _, ...fromOldLink } = runDescription;
    expect(page.loadLessonProgress(fromOldLink).step).toBe(7);
  });

  it(
    'shows the teacher the questions of the version that the student took',
    { tags: 'slow' },
    async () => {
      const page = await loadPageWith('{}');
      const runDescription = rewritten('only-once');
      const describeResult = (result: LessonResult) =>
        page.describeAnswers(result, runDescription, english, { question: String, answer: String });
      const old = parseResultLine(
        'R1.WyJvbmx5LW9uY2UiLCJBZGEiLCJjczEwMSIsWzEsMCwwLDAsMSwxXSxbMSwxLDAsMCwxLDBdLDcsbnVsbCwxNzk4MDczODMzXQ.yr09ut',
      )!;
      expect(scoreLessonResult(old)).toEqual({ right: 4, questions: 6 });
      expect(describeResult(old)[3]).toMatchObject({ answer: 'Yes, from its log', isRight: true });

      const question = listLessonQuestions(runDescription.lesson!)[0]!;
      page.saveLessonAnswer(runDescription, question.step, 0);
      const { buildLessonResult } =
        await import('../../../../../src/app/features/course/submit-result/build-result.js');
      const result = {
        ...buildLessonResult(runDescription, english),
        studentName: 'Ada',
      };
      const latest = parseResultLine(formatResultLine(result))!;
      expect(latest.version).toBe('new');
      expect(describeResult(latest)[0]?.answer).toBe(english(question.answers[0]!.say));
    },
  );
});

describe('A class with results of both versions of test B', { tags: 'slow' }, () => {
  it('has each result marked and described by its own version', async () => {
    const page = await loadPageWith('{}');
    const { buildLessonResult } =
      await import('../../../../../src/app/features/course/submit-result/build-result.js');
    const test = readLesson('tests/test-b');
    const oldKey = [1, 0, 2, 1, 0, 1, 2, 2, 0, 2, 1, 0, 1, 2];
    for (const [step, answer] of oldKey.entries()) page.saveLessonAnswer(test, step, answer);
    const results = [
      oldResultOf({ about: 'test-b', firstAnswers: oldKey, correctAnswers: oldKey }),
      parseResultLine(
        formatResultLine({ ...buildLessonResult(test, english), studentName: 'Ada' }),
      )!,
    ];
    expect(results.map(scoreLessonResult)).toEqual([
      { right: 14, questions: 14 },
      { right: 5, questions: 14 },
    ]);
    expect(new Set(results.map((one) => assignmentKeyOf(one))).size).toBe(2);
    const words = { question: String, answer: String };
    expect(results.map((one) => page.describeAnswers(one, test, english, words)[3])).toMatchObject([
      { answer: 'The first two', isRight: true },
      { answer: 'The first two', correctAnswer: 'Only the first', isRight: false },
    ]);
  });
});

describe.each([
  ['one-two', 'One server, two servers'],
  ['two-leaders', 'The leader is cut off'],
])('The lesson %s, whose versions ask the same questions', (name, title) => {
  it('has the results of both versions in one table, with the same columns and texts', async () => {
    const page = await loadPageWith('{}');
    const runDescription = readLesson(`lessons/${name}`);
    const answers = { firstAnswers: [0, 0], correctAnswers: [1, 0] };
    const results = [{ about: title }, { about: name }, { about: name, version: '2' }].map((one) =>
      oldResultOf({ ...one, ...answers }),
    );
    const described = results.map((one) =>
      page.describeAnswers(one, runDescription, english, { question: String, answer: String }),
    );
    expect(new Set(results.map((one) => assignmentKeyOf(one))).size).toBe(1);
    expect(described).toEqual([described[2], described[2], described[2]]);
  });
});

describe('A learner with progress under both keys of lesson 6', () => {
  const runDescription = readReleasedLesson('two-leaders');
  const earlier = { step: 4, began: 1, done: false, answers: { 0: 1, 1: 1, 2: 1 }, restarts: 2 };
  const loadPageWithBoth = (later: object) =>
    loadPageWith(
      JSON.stringify({
        'two-leaders': earlier,
        'two-leaders@2': { began: 2, done: false, ...later },
      }),
    );

  it('continues the earlier attempt if the later one has no answers', async () => {
    const page = await loadPageWithBoth({ step: 0, answers: {} });
    expect(page.loadLessonProgress(runDescription)).toEqual(earlier);
  });

  it('keeps the place and the answers of the later attempt, and gains the other answers', async () => {
    const page = await loadPageWithBoth({ step: 1, answers: { 0: 0 } });
    expect(page.loadLessonProgress(runDescription)).toMatchObject({
      step: 1,
      answers: { 0: 0, 1: 1, 2: 1 },
    });
  });

  it('clears the answers of both by starting over', async () => {
    const page = await loadPageWithBoth({ step: 1, answers: { 0: 0 } });
    page.resetLessonProgress(runDescription);
    const { step, answers, restarts } = page.loadLessonProgress(runDescription);
    expect([step, answers, restarts]).toEqual([0, {}, 3]);
  });
});

describe.each([
  ['leader', 'Choosing a leader', 7, 1, 'No, the waits are too similar'],
  ['leader-dies', 'The leader crashes', 2, 0, 'Ask for the value of x'],
  ['five-logs', 'Five logs become one', 1, 1, 'No, logs have no gaps'],
  ['figure-2', 'figure-2', 2, 2, 'S1, the leader'],
])('The lesson %s, whose questions were changed', (name, title, id, key, text) => {
  const runDescription = readLesson(`lessons/${name}`);

  it.each([...new Set([name, title])])(
    'stays finished if it was saved as “%s”',
    { tags: 'slow' },
    async (about) => {
      const page = await loadPageWith(
        JSON.stringify({ [about]: { step: 12, began: 1, first: {} } }),
      );
      expect(page.loadLessonProgress(runDescription)).toMatchObject({ step: 0, done: true });
    },
  );

  it('shows an earlier result with its original answer and score', async () => {
    const page = await loadPageWith('{}');
    const correctAnswers = Array.from({ length: id + 1 }, (_, i) => (i === id ? key : null));
    const old = oldResultOf({ about: name, firstAnswers: correctAnswers, correctAnswers });
    const described = page.describeAnswers(old, runDescription, english, {
      question: String,
      answer: String,
    });
    expect(described).toMatchObject([{ answer: text, isRight: true }]);
  });
});

describe('A learner who goes back', () => {
  it('keeps the furthest step reached and the free-text answers', async () => {
    const { saveCurrentStep, saveFreeTextAnswer, furthestStepReached, loadLessonProgress } =
      await loadPageWith('{}');
    const runDescription = readLesson('lessons/majority');
    saveCurrentStep(runDescription, 6);
    saveFreeTextAnswer(runDescription, 6, 'Two majorities overlap.');
    saveCurrentStep(runDescription, 1);
    expect([loadLessonProgress(runDescription).step, furthestStepReached(runDescription)]).toEqual([
      1, 6,
    ]);
    expect(loadLessonProgress(runDescription).wrote).toEqual({ 6: 'Two majorities overlap.' });
  });
});

describe('A learner who starts over', () => {
  it('submits the number of restarts, also after a reload', async () => {
    const runDescription = readLesson('lessons/majority');
    const { step } = listLessonQuestions(runDescription.lesson!)[0]!;
    async function submitted() {
      const { buildLessonResult } =
        await import('../../../../../src/app/features/course/submit-result/build-result.js');
      return parseResultLine(
        formatResultLine({
          ...buildLessonResult(runDescription, english),
          studentName: 'Ada',
        }),
      );
    }
    const page = await loadPageWith('{}');
    // Without answers, there is nothing to clear.
    page.resetLessonProgress(runDescription);
    page.saveLessonAnswer(runDescription, step, 0);
    expect(await submitted()).not.toHaveProperty('restarts');
    page.resetLessonProgress(runDescription);
    page.saveLessonAnswer(runDescription, step, 1);
    expect(await submitted()).toHaveProperty('restarts', 1);
    (await loadPageWith(page.stored())).resetLessonProgress(runDescription);
    expect(await submitted()).toHaveProperty('restarts', 2);
  });
});

it('Progress is reported as unsaved when the browser refuses to store it', async () => {
  const { saveCurrentStep, isProgressSaved } = await loadPageWith('{}');
  const runDescription = readLesson('lessons/majority');
  saveCurrentStep(runDescription, 0);
  expect(isProgressSaved()).toBe(true);
  vi.stubGlobal('localStorage', undefined);
  saveCurrentStep(runDescription, 1);
  expect(isProgressSaved()).toBe(false);
});
