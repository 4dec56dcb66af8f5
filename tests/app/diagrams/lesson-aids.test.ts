import { createElement } from 'react';
import { expect, it } from 'vitest';
import { lessonAidsOf } from '../../../src/app/diagrams/log/lesson-aids.js';
import { labelVocabularyOf } from '../../../src/app/diagrams/stage/messages/label-vocabulary.js';
import { openLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { LogsWithValues } from '../../../src/app/features/panels/values/logs-with-values.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { openReleasedLesson } from '../../support/released-lessons.js';
import { renderWithRoom } from '../../support/render-with-room.js';

/** Returns the page's state at each step of a lesson. */
async function statesOf(name: string) {
  const page = scenarioAt('replication');
  const { getState } = page.store;
  await openLessonByName(page, name);
  return getState()
    .runDescription!.lesson!.parts.flatMap(({ steps }) => steps)
    .map((_, index) => {
      openLessonStep(page, getState().runDescription!, index);
      return getState();
    });
}

it.each([
  ['write', { introducesLogs: true, showsValues: true }],
  ['disk', { introducesLogs: false, marksDisk: true }],
  ['five-logs', { introducesLogs: true, showsValues: false, marksDisk: false }],
  ['own-term', { introducesLogs: true, showsValues: false }],
  ['figure-2', { introducesLogs: false }],
  ['leader-dies', { introducesLogs: false }],
  ['leases', { introducesLogs: false }],
])('Every step of the lesson "%s" draws its logs with %o', { tags: 'slow' }, async (name, aids) => {
  for (const state of await statesOf(name)) expect(lessonAidsOf(state)).toMatchObject(aids);
});

it('A lesson with chapters keeps the columns for terms and votes in Replication', () => {
  const state = openReleasedLesson('five-logs').store.getState();
  const lesson = state.runDescription!.lesson!;
  const parts = lesson.parts.map((part) => ({
    ...part,
    steps: part.steps.map((step) => ({ ...step, shows: 'time', chapter: 'Mine' }) as const),
  }));
  const runDescription = { ...state.runDescription!, lesson: { ...lesson, parts } };
  expect(lessonAidsOf({ ...state, runDescription }).introducesLogs).toBe(false);
});

it('A later lesson shows values only in the steps about applying entries', async () => {
  const shown = (await statesOf('figure-2')).map((state) => lessonAidsOf(state).showsValues);
  expect([...new Set(shown)]).toEqual([false, true]);
});

it('Hidden values keep their room in wide rows, and leave it to the entries on a phone', async () => {
  const page = scenarioAt('replication');
  const step = (await statesOf('figure-2'))
    .map(lessonAidsOf)
    .findIndex(({ hasValueColumn, showsValues }) => hasValueColumn && !showsValues);
  await openLessonByName(page, 'figure-2');
  openLessonStep(page, page.store.getState().runDescription!, step);
  const roomAt = (width: number): number => {
    const logs = createElement(LogsWithValues, { isTab: false });
    return Number(
      /--beside:([\d.]+)px/.exec(renderWithRoom(page, logs, { width, height: 200 }))?.[1],
    );
  };
  expect(lessonAidsOf(page.store.getState())).toMatchObject({
    hasValueColumn: true,
    showsValues: false,
  });
  expect(roomAt(370)).toBe(0);
  expect(roomAt(800)).toBeGreaterThan(0);
});

it.each([
  ['majority', ['before-terms']],
  ['leader', ['before-terms', 'before-logs']],
  ['write', ['usual']],
])(
  'Messages in the lesson "%s" are labelled with the vocabularies %j',
  { tags: 'slow' },
  async (name, expected) => {
    expect([...new Set((await statesOf(name)).map(labelVocabularyOf))]).toEqual(expected);
  },
);
