import { beforeAll, describe, expect, it } from 'vitest';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { loadLessonProgress } from '../../src/app/features/course/progress/load-progress.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { openClassFromHash } from '../../src/app/features/presenting/class/open-class.js';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findResultLines } from '../support/result-lines.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { namesIn, openEditor, openPage, openSampleLink, visitStops } from './sample-pages.js';
import {
  installSamplesOf,
  marksOfResultsIn,
  progressIn,
  stubBrowserStorage,
} from './stored-samples.js';

/* Files, links, results and browser storage of release 20c96e38. Every later release must read them in the same way. */

const readSample = installSamplesOf('20c96e38');

beforeAll(loadAllLanguages);

it.each([
  'dropped-heartbeat',
  'forced-timeout-under-a-leader',
  'pre-vote-passes-at-the-second-try',
  'conclusion-from-a-row-of-story',
  'cycle-from-a-row-of-story',
  'learner-without-membership-changes',
  'demonstration-at-a-stop',
  'copy-of-lesson-6-with-its-ending',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

const CLASS_FILE = 'class-version-16.json';

async function openStoredClass(page: Raftarium): Promise<boolean> {
  stubBrowserStorage(readSample('class-storage.json'));
  const editor = await openEditor();
  expect(namesIn(editor)).toEqual(['Class 1']);
  const { items } = classDocumentOf(editor.library.list()[0]!.stored);
  await openClassItem(page, items[0]!, 1, () => {});
  return items.length === 1;
}

it.each<[string, (page: Raftarium) => Promise<boolean>]>([
  ['a file', (page) => openUserFiles(page, [new File([readSample(CLASS_FILE)], CLASS_FILE)])],
  ['a link', (page) => openClassFromHash(page, readSample('class-link.txt').trim())],
  ['browser storage', openStoredClass],
])('keeps the edited stops of a class in %s', { tags: 'slow' }, async (_, open) => {
  const stops = visitStops(await openPage(open));
  expect(stops.map(([time, events, , ...typed]) => [time, events, ...typed])).toEqual([
    [0, 1],
    [0, 2],
    [24, 4, 'Who <b>leads</b> now? 谁'],
    [39, 5],
    [100, 11, 'Only my explanation & nothing else.'],
    [122, 13],
    [127, 14],
    [158, 18],
    [300, 26],
    [559, 35],
    [1000, 56],
    [1166, 66],
    [1300, 72],
    [1467, 84],
    [1546, 90],
    [1569, 92],
    [1782, 105],
    [1800, 107],
    [2097, 120],
  ]);
});

async function resume(name: keyof typeof LESSON_LOADERS) {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openLessonByName(page, name);
  return page.store.getState().runDescription!;
}

describe('The student', () => {
  it('keeps the written answer of a finished lesson', async () => {
    expect(progressIn(parseScenario((await LESSON_LOADERS.write()).default))).toMatchObject({
      done: true,
      wrote: { 7: 'My own words: <b>majorities</b> overlap. 谁' },
    });
  });

  it('is at the ending of lesson 6, with two of five right', async () => {
    const { lesson } = await resume('two-leaders');
    const progress = progressIn(parseScenario((await LESSON_LOADERS['two-leaders']()).default));
    expect(progress).toMatchObject({ step: countLessonSteps(lesson!) - 1, right: 2, questions: 5 });
  });

  it('continues at the sixth step of "disk", with three answers', async () => {
    const { step, answers } = loadLessonProgress(await resume('disk'));
    expect([step, answers]).toEqual([5, { 1: 0, 2: 0, 4: 0 }]);
  });
});

it('keeps the marks of results, and how many questions were answered', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', 'write', undefined, { right: 3, questions: 6 }],
    ['=张伟 <i>2</i>', 'two-leaders', '3', { right: 2, questions: 5 }],
  ]);
  const results = findResultLines(readSample('results.txt'));
  expect(results.map(({ result }) => result!.participation?.answered)).toEqual([7, 5]);
});
