import { createElement } from 'react';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import {
  openLessonByName,
  resumeLesson,
} from '../../src/app/features/course/lesson/resume-lesson.js';
import { readIntroductionStatus } from '../../src/app/features/course/progress/introduction-status.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { isLessonFinished } from '../../src/app/features/course/progress/syllabus.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { describeAnswers } from '../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { openRunFromUrl } from '../../src/app/navigation/open-url.js';
import { textDraftKey } from '../../src/app/store/state/drafts.js';
import { readPreferences } from '../../src/app/store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findResultLines } from '../support/result-lines.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderInPage } from '../support/render-in-page.js';
import { goToItem, openPage, openSampleLink } from './sample-pages.js';
import {
  documentOf,
  installSamplesOf,
  marksOfResultsIn,
  progressIn,
  stubBrowserStorage,
} from './stored-samples.js';

/* Files, links, results and browser storage of release c7e6b734. Every later release must read them in the same way. */

const readSample = installSamplesOf('c7e6b734');

const LESSON_TITLE = 'Week 5: <i>crashes</i>, 宕机';

beforeAll(loadAllLanguages);

/** A page on which a student has entered their name, so that a finished lesson shows its result line. */
function studentPage(): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.drafts.write(textDraftKey('submit.name'), 'Ada');
  return page;
}

const cardProps = { headline: null, children: null };
const cardOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

// Most links end where the arrow keys stopped in that release. They must open there even if stepping changes.
it.each([
  'round-of-votes',
  'write-stepped-twice',
  'split-vote-stepped-twice',
  'revived-election',
  'single-message-inside-a-round',
  'tapped-crash-then-rounds',
  'two-votes-saved-continued',
  'lesson-with-an-ending',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

describe.each([
  ['a file', async () => parseScenario(JSON.parse(readSample('lesson-version-14.json')))],
  ['a link', () => decodeRunLink(readSample('lesson-link.txt').trim().replace('#run=', ''))],
])('a teacher’s lesson in %s', (_, read) => {
  it('keeps its chapters, its button’s label and its ending', async () => {
    const { title, lesson } = documentOf(await read()).runDescription!;
    expect(title).toBe(LESSON_TITLE);
    expect(countLessonSteps(lesson!)).toBe(5);
    expect(lesson!.parts[0]!.steps.slice(0, 2)).toMatchObject([
      { chapter: 'A <b>write</b>', nextLabel: 'And if <S1> fails?' },
      { chapter: 'A crash, 宕机' },
    ]);
    expect(lesson!.ending).toMatchObject({
      points: ['A committed entry survives a crash.', 'x < 2 & <em>text</em> stays text.'],
      note: 'Bring your questions on Friday.',
      links: [{ lesson: '30-minutes' }, { scenario: 'two-votes-saved' }],
    });
  });

  it('keeps a student’s progress, and counts only the two scored questions', async () => {
    expect(progressIn(await read())).toMatchObject({ step: 4, done: true, right: 1, questions: 2 });
  });

  it('reopens at its ending, with a result to hand in', async () => {
    const page = studentPage();
    resumeLesson(page, documentOf(await read()).runDescription!);
    const card = cardOf(page);
    expect(card).toContain('Bring your questions on Friday.');
    expect(marksOfResultsIn(card)).toEqual([
      ['Ada', LESSON_TITLE, 'c7oj', { right: 1, questions: 2 }],
    ]);
  });
});

const CLASS_FILE = 'class-version-14.json';
const CLASS_LINK = '#class=,lesson/30-minutes,scenario/two-votes-saved&name=Week~201';

it.each([
  [
    'a dropped file',
    () => openPage((page) => openUserFiles(page, [new File([readSample(CLASS_FILE)], CLASS_FILE)])),
  ],
  ['a link', () => openPage(openRunFromUrl, CLASS_LINK)],
])('presents both items of the class in %s', { tags: 'slow' }, async (_, open) => {
  const page = await open();
  expect(page.store.getState()).toMatchObject({
    presenting: true,
    activeClass: { at: 0, document: { name: 'Week 1' } },
    runDescription: { lesson: { name: '30-minutes' } },
  });
  await goToItem(page, 2);
  expect(page.store.getState().runDescription).toMatchObject({ name: 'two-votes-saved' });
});

// Steps are stored counted from 0.
it.each([
  ['introduction-middle.json', 13, { step: 19, done: false }],
  ['introduction-finished.json', 31, { step: 39, done: true, right: 1, questions: 6 }],
])('keeps the progress in %s, with its %i answers', async (sample, count, expected) => {
  stubBrowserStorage(readSample(sample));
  const progress = progressIn(parseScenario((await LESSON_LOADERS['30-minutes']()).default));
  expect(progress).toMatchObject(expected);
  expect(Object.keys((progress as { answers: object }).answers)).toHaveLength(count);
});

it('continues the introduction at the question that a student left open', async () => {
  stubBrowserStorage(readSample('introduction-middle.json'));
  expect(readIntroductionStatus()).toBe('begun');
  const page = studentPage();
  await openLessonByName(page, '30-minutes');
  const card = cardOf(page);
  expect(card).toContain('The log');
  expect(card).toContain('find out');
  expect(card).toContain('data-open-question');
  expect(card).not.toContain('chosen-answer');
});

it('lets a student who finished the introduction hand in the same marks', async () => {
  stubBrowserStorage(readSample('introduction-finished.json'));
  expect(readIntroductionStatus()).toBe('finished');
  const page = studentPage();
  await openLessonByName(page, '30-minutes');
  expect(isLessonFinished(page.store.getState().runDescription!)).toBe(true);
  const card = cardOf(page);
  expect(card).toContain(enLessonUi.score(1, 6, false));
  const { choices } = findResultLines(readSample('results.txt'))[0]!.result!;
  expect(findResultLines(card).map(({ result }) => result)).toMatchObject([
    { about: '30-minutes', choices, participation: { answered: 31 } },
  ]);
});

it('keeps the choice to step by single messages', () => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
  vi.stubGlobal('navigator', { language: 'en' });
  expect(readPreferences().stepSize).toBe('message');
});

it('leaves unscored questions out of the marks of results', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', '30-minutes', undefined, { right: 1, questions: 6 }],
    ['张伟 <i>2</i>', LESSON_TITLE, 'c7oj', { right: 1, questions: 2 }],
  ]);
});

it('lists only the scored questions of results, and does not guess how many were answered', () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  const marks = results.map((result) =>
    describeAnswers(result, undefined, String, enLessonUi.check).map(({ isRight }) => isRight),
  );
  expect(marks[0]).toEqual([true, false, false, false, false, false]);
  expect(marks[1]!.filter((isRight) => isRight !== null)).toHaveLength(2);
  expect(results.map(({ participation }) => participation)).toEqual([undefined, undefined]);
});
