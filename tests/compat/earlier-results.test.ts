import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { questionsOf } from '../../src/app/features/course/progress/lesson-id.js';
import { progressKeyOf } from '../../src/app/features/course/progress/load-progress.js';
import {
  loadBuiltInLessons,
  loadCourseTests,
} from '../../src/app/features/course/progress/syllabus.js';
import { describeAnswers } from '../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { textInFirstLanguage } from '../../src/teaching/scenarios/localized-text.js';
import { oldResultOf } from '../support/result-lines.js';

/* An old result does not say which release made it, so its logs must fit every release of its lesson's version. */

const RELEASED = readFileSync('tests/compat/released-figures.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' | ') as [key: string, id: string, logs: string]);

const loadLessons = async () => [...(await loadBuiltInLessons()), ...(await loadCourseTests())];

/** Describes a result in which one question has the answer with the id 1. */
async function describeAnswerTo(key: string, id: number, at?: number) {
  const [about = '', version] = key.split('@');
  const answers = Array.from({ length: id + 1 }, (_, i) => (i === id ? 1 : null));
  const [described] = describeAnswers(
    oldResultOf({ about, version, at, firstAnswers: answers, correctAnswers: answers }),
    (await loadLessons()).find(({ lesson }) => lesson!.name === about),
    textInFirstLanguage,
    enLessonUi.check,
  );
  return described!;
}

it('shows logs with a result only if every release asked its question with these logs', async () => {
  let withLogs = 0;
  for (const [key, id, logs] of RELEASED) {
    const shown = /^\[.*\]/.exec((await describeAnswerTo(key, Number(id))).question)?.[0];
    expect([key, id, shown ?? logs]).toEqual([key, id, logs]);
    withLogs += Number(shown !== undefined);
  }
  expect(withLogs).toBeGreaterThan(RELEASED.length / 2);
});

it('lists the logs of every current question', async () => {
  const current = (await loadLessons()).flatMap((lesson) =>
    questionsOf(lesson)
      .filter(({ figure }) => figure.length > 0)
      .map(({ id, figure }) => [
        progressKeyOf(lesson),
        String(id),
        figure
          .map(
            ({ name, log }) =>
              `[${name} ${log.map((term) => (term === null ? '–' : `t${term}`)).join(' ')}]`,
          )
          .join(' '),
      ]),
  );
  expect(RELEASED).toEqual(expect.arrayContaining(current));
});

const FIRST_FORM = ['Is x = 1 lost?', 'No, but nobody can get at it now'];
const SECOND_FORM = [
  'What must happen before users can read x = 1 again?',
  'S1 only has to start up again',
];

it.each([
  ['one-two', 1_799_000_000, FIRST_FORM],
  ['one-two@2', 1_798_504_309, FIRST_FORM],
  ['one-two@2', 1_798_504_310, SECOND_FORM],
])('shows a replaced question of "%s" in the form that it had at %i', async (key, at, texts) => {
  const { question, answer } = await describeAnswerTo(key, 0, at);
  expect([question, answer]).toEqual(texts);
});
