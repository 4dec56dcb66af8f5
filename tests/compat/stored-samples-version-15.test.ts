import { beforeAll, describe, expect, it } from 'vitest';
import { readIntroductionStatus } from '../../src/app/features/course/progress/introduction-status.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { findResultLines } from '../support/result-lines.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { goToItem, openPage, openSampleLink } from './sample-pages.js';
import { documentOf, installSamplesOf, marksOfResultsIn, progressIn } from './stored-samples.js';

/* Files, links, results and browser storage of release 352f42d0. Every later release must read them in the same way. */

const readSample = installSamplesOf('352f42d0');

const LESSON_TITLE = 'Week 6: <i>repairs</i>, 修复';

beforeAll(loadAllLanguages);

it.each([
  'split-after-crash-untouched',
  'split-after-crash-with-a-restart',
  'unknown-term-in-a-link',
  'story-at-the-repair',
  'edited-introduction',
  'scenario-with-a-check',
  'lesson-that-counts-by-default',
  'acknowledgements-in-one-step',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

describe.each([
  ['a file', async () => parseScenario(JSON.parse(readSample('lesson-version-15.json')))],
  ['a link', () => decodeRunLink(readSample('lesson-link.txt').trim().replace('#run=', ''))],
])('a teacher’s lesson in %s', (_, read) => {
  it('keeps its steps, its marks and its ending', async () => {
    const { title, lesson } = documentOf(await read()).runDescription!;
    expect(title).toBe(LESSON_TITLE);
    expect(lesson!.parts[0]!.steps).toHaveLength(4);
    const marks = lesson!.parts[0]!.steps.flatMap(({ picture }) => picture?.marks ?? []);
    expect(marks).toEqual(expect.arrayContaining(['check', 'majorities', 'crown']));
    expect(lesson!.ending!.links).toMatchObject([{ scenario: 'split-after-crash' }]);
  });

  it('counts the questions that have no value for `scored`', async () => {
    expect(progressIn(await read())).toMatchObject({ questions: 3 });
  });
});

it('presents both items of the class file', { tags: 'slow' }, async () => {
  const name = 'class-version-15.json';
  const page = await openPage((empty) =>
    openUserFiles(empty, [new File([readSample(name)], name)]),
  );
  expect(page.store.getState()).toMatchObject({
    presenting: true,
    activeClass: { at: 0, document: { name: 'Week 2' } },
    runDescription: { name: 'split-after-crash' },
  });
  await goToItem(page, 2);
  expect(JSON.stringify(page.store.getState().activeClass!.document.items[1])).toContain('4,-,3');
  expect(page.store.getState()).toMatchObject({ sheet: 'logs', problems: [] });
});

it('keeps the marks of a student who finished the introduction', async () => {
  expect(readIntroductionStatus()).toBe('finished');
  const introduction = parseScenario((await LESSON_LOADERS['30-minutes']()).default);
  expect(progressIn(introduction)).toMatchObject({ done: true, right: 4, questions: 6 });
});

it('keeps the marks of results, and how many questions were answered', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', '30-minutes', undefined, { right: 4, questions: 6 }],
    ['=张伟 <i>2</i>', LESSON_TITLE, 'x90s', { right: 2, questions: 3 }],
    ['Grace Hopper', '30-minutes', '1-1a5z', { right: 6, questions: 6 }],
  ]);
  const results = findResultLines(readSample('results.txt'));
  expect(results.map(({ result }) => result!.participation?.answered)).toEqual([31, 4, 6]);
});
