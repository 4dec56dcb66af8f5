import { beforeAll, describe, expect, it } from 'vitest';
import { activeLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { loadLessonProgress } from '../../src/app/features/course/progress/load-progress.js';
import { loadLessonFile } from '../../src/app/features/course/progress/syllabus.js';
import { openClassFromHash } from '../../src/app/features/presenting/class/open-class.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findResultLines } from '../support/result-lines.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { namesIn, openEditor, openPage, openSampleLink, visitStops } from './sample-pages.js';
import {
  documentOf,
  installSamplesOf,
  marksOfResultsIn,
  progressIn,
  stubBrowserStorage,
} from './stored-samples.js';

/* Files, links, results and browser storage of release ce63423b. Every later release must read them in the same way. */

const readSample = installSamplesOf('ce63423b');

beforeAll(loadAllLanguages);

it.each([
  'stops-that-explain-steps',
  'cycle-over-a-cut-link',
  'opened-from-a-row-of-story',
  'write-after-four-presses',
  'demonstration-from-a-card',
  'copy-of-the-new-lesson-8',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

const CLASS_FILE = 'class-version-16.json';

it.each<[string, (page: Raftarium) => Promise<boolean>]>([
  ['a file', (page) => openUserFiles(page, [new File([readSample(CLASS_FILE)], CLASS_FILE)])],
  ['a link', (page) => openClassFromHash(page, readSample('class-link.txt').trim())],
])('keeps the edited stops of a class in %s', { tags: 'slow' }, async (_, open) => {
  const stops = visitStops(await openPage(open));
  expect(stops.map(([time, events, , ...typed]) => [time, events, ...typed])).toEqual([
    [0, 1],
    [202, 4],
    [210, 5, 'Who <b>leads</b> now? 谁'],
    [600, 26],
    [625, 30, 'Only my explanation & nothing else.'],
    [647, 33],
    [731, 38],
    [900, 46],
    [1017, 51],
  ]);
});

it('finds the saved class', { tags: 'slow' }, async () => {
  stubBrowserStorage(readSample('class-storage.json'));
  expect(namesIn(await openEditor())).toEqual(['Class 1']);
});

describe('The student who stopped in lesson 9', () => {
  it('continues at the open question of step 7, with four answers', async () => {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    await openLessonByName(page, 'own-term');
    const state = page.store.getState();
    expect(activeLessonStep(state)).toMatchObject({
      phase: 'awaiting-answer',
      progress: { step: 6 },
      step: { id: 8 },
    });
    expect(loadLessonProgress(state.runDescription!).answers).toEqual({ 0: 2, 1: 0, 2: 1, 7: 0 });
  });

  it.each([
    ['five-logs', 1, 8],
    ['disk', 0, 6],
  ] as const)('has finished "%s" with %i of %i right', async (name, right, questions) => {
    const lesson = parseScenario((await LESSON_LOADERS[name]()).default);
    expect(progressIn(lesson)).toMatchObject({ done: true, right, questions });
  });
});

it.each([
  ['at its result is at the ending that it has gained', true, 7],
  ['before its result is still at the last question', false, 6],
])('A student who left lesson 6 %s', async (_, sawResult, step) => {
  const saved = { step: 6, reached: 6, began: 1, done: true, answers: { 0: 1 }, sawResult };
  const lessons = JSON.stringify({ 'two-leaders@3': saved });
  stubBrowserStorage(JSON.stringify({ localStorage: { 'raftarium.lessons': lessons } }));
  const lesson = await loadLessonFile(LESSON_LOADERS['two-leaders']);
  expect(loadLessonProgress(lesson)).toMatchObject({ step, done: true, answers: saved.answers });
});

it('keeps the progress in a copy of the introduction apart', { tags: 'slow' }, async () => {
  stubBrowserStorage(readSample('teachers-copy-storage.json'));
  const copy = documentOf(parseScenario(JSON.parse(readSample('teachers-copy.json'))));
  const { step, answers } = loadLessonProgress(copy.runDescription!);
  expect([step, answers]).toEqual([5, { 0: 1, 1: 1, 2: 1 }]);
  expect(loadLessonProgress(await loadLessonFile(LESSON_LOADERS['30-minutes'])).step).toBe(0);
});

it('keeps the marks of results, and how many questions were answered', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', 'five-logs', '3', { right: 1, questions: 8 }],
    ['=张伟 <i>2</i>', 'disk', '2', { right: 0, questions: 6 }],
    ['Ada Lovelace', 'own-term', '2', { right: 3, questions: 9 }],
    ['Ada Lovelace', 'figure-2', '3', { right: 1, questions: 6 }],
  ]);
  const results = findResultLines(readSample('results.txt'));
  expect(results.map(({ result }) => result!.participation?.answered)).toEqual([8, 6, 9, 6]);
});
