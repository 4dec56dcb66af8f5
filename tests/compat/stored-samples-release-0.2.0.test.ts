import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import { resumeLesson } from '../../src/app/features/course/lesson/resume-lesson.js';
import { buildLessonResult } from '../../src/app/features/course/submit-result/build-result.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { openClassFromHash } from '../../src/app/features/presenting/class/open-class.js';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { openLessonDraft } from '../../src/app/features/teacher-tools/lesson-editor/lesson-draft.js';
import { openInitialRun, openRunFromUrl } from '../../src/app/navigation/open-url.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findLeader } from '../../src/core/simulation/world.js';
import type { ClassDocument } from '../../src/formats/class-document.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { stepsOfLesson } from '../../src/teaching/scenarios/run-description.js';
import { markClass } from '../app/features/teacher-tools/marking/marked-class.js';
import { compareOrThrow } from '../support/compared-runs.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderInPage } from '../support/render-in-page.js';
import {
  namesIn,
  openEditor,
  openPage,
  openSampleLink,
  pictureOf,
  visitStops,
} from './sample-pages.js';
import { documentOf, progressIn, stubAddress, stubBrowserStorage } from './stored-samples.js';

/* Files, links, results and browser storage of release 0.2.0 (de04fa86). Every later release must read them in the same way. */

const readSample = (name: string): string =>
  readFileSync(`tests/compat/stored-de04fa86/${name}`, 'utf8');

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);

const openLink = (name: string) => openSampleLink(readSample('links.json'), name);

/** Returns the leaders and numbers in the two rows of the comparison that a page has open. */
function comparedRowsOf(page: Raftarium) {
  const { comparison } = page.store.getState();
  if (comparison === null || typeof comparison === 'string')
    throw new Error('The page does not compare its own run.');
  const compared = compareOrThrow({ run: page.run(), branch: page.branch().id }, comparison);
  return [compared.without, compared.with].map(({ summary, duration }) => ({
    ...summary,
    duration,
  }));
}

beforeAll(loadAllLanguages);
afterEach(() => void vi.unstubAllGlobals());

describe('A link', { tags: 'slow' }, () => {
  it.each([
    'compare-pre-vote-over-a-cut-link',
    'continued-in-the-compared-run',
    'scripted-actions-after-continuing',
    'values-with-two-leaders',
    'stop-in-roles',
    'logs-from-index-10',
    'late-rejection-by-default',
    'version-16-file-continued',
  ])('"%s" opens with its state', async (name) => {
    expect((await openLink(name)).store.getState().problems).toEqual([]);
  });

  it.each([
    ['values-with-two-leaders', 'values'],
    ['stop-in-roles', 'roles'],
  ])('"%s" opens in the view "%s"', async (name, view) => {
    const links = JSON.parse(readSample('links.json')) as Record<string, { link: string }>;
    const page = await openPage(openRunFromUrl, links[name]!.link);
    expect(pictureOf(page.store.getState())).toBe(view);
  });

  it('to a comparison keeps the leaders and numbers of both rows', async () => {
    const both = { duration: 1494, confirmedLost: 0, unconfirmedLost: 0 };
    const [own, repeated] = comparedRowsOf(await openLink('compare-pre-vote-over-a-cut-link'));
    expect(own).toMatchObject({ ...both, elections: 5, leaderlessMs: 101 });
    expect(own!.leaders).toEqual(['S3', 'S1', 'S3', 'S1', 'S3', 'S1']);
    expect(repeated).toMatchObject({ ...both, leaders: ['S3'], elections: 0, leaderlessMs: 0 });
  });
});

const CLASS_FILE = 'class-version-17.json';

async function presentedClass(open: (page: Raftarium) => Promise<boolean>): Promise<ClassDocument> {
  return (await openPage(open)).store.getState().activeClass!.document;
}

async function storedClass(): Promise<ClassDocument> {
  stubBrowserStorage(readSample('class-storage.json'));
  const editor = await openEditor();
  expect(namesIn(editor)).toEqual(['Class 1']);
  return classDocumentOf(editor.library.list()[0]!.stored);
}

describe.each<[string, () => Promise<ClassDocument>]>([
  [
    'a file',
    () =>
      presentedClass((page) =>
        openUserFiles(page, [new File([readSample(CLASS_FILE)], CLASS_FILE)]),
      ),
  ],
  [
    'a link',
    () => presentedClass((page) => openClassFromHash(page, readSample('class-link.txt').trim())),
  ],
  ['browser storage', storedClass],
])('The class in %s', { tags: 'slow' }, (_, readClass) => {
  async function openItem(index: number): Promise<Raftarium> {
    const { items } = await readClass();
    return openPage(async (page) => {
      await openClassItem(page, items[index]!, 1, () => {});
      return true;
    });
  }

  it('keeps its name and the titles of its two items', async () => {
    expect(await readClass()).toMatchObject({
      name: 'Class 1',
      items: [{ title: 'Example 1' }, { title: '<img src=x onerror=hit=1> what if' }],
    });
  });

  it('keeps the moment, view and typed text of each stop', async () => {
    expect(visitStops(await openItem(0))).toEqual([
      [0, 0, 'cluster'],
      [172, 1, 'cluster'],
      [196, 5, 'roles', 'Who <u>leads</u>? 谁'],
      [209, 7, 'cluster'],
      [900, 72, 'cluster'],
      [924, 79, 'values', 'Only my explanation & nothing else.'],
      [933, 84, 'cluster'],
      [1033, 94, 'cluster'],
      [1200, 108, 'cluster'],
      [1432, 138, 'cluster'],
    ]);
  });

  it('has five servers, of which S4 commits x = 1 and is then cut off', async () => {
    const page = await openItem(0);
    const { world } = page.run().at(page.branch().id, 108);
    expect(world.servers).toHaveLength(5);
    const leader = findLeader(world)!;
    expect([leader.id, leader.machine.get('x')]).toEqual(['S4', '1']);
    expect(page.branch().actions.at(-1)!.timed).toMatchObject({
      at: 1200,
      command: { do: 'isolate', node: 'S4' },
    });
  });

  it('keeps the leaders and numbers of its comparison', async () => {
    const page = await openItem(1);
    expect(page.store.getState().comparison).toEqual({ capabilities: ['check-quorum'] });
    expect(comparedRowsOf(page)).toMatchObject([
      { leaders: ['S4', 'S1'], elections: 1, leaderlessMs: 159 },
      { leaders: ['S4', 'S1'], elections: 3, leaderlessMs: 159 },
    ]);
  });
});

const LESSON_TITLE = '=After a crash <u>1</u>';

const cardProps = { headline: null, children: null };

const readEdition = (index: number) =>
  decodeRunLink(readSample('lesson-links.txt').split('\n')[index]!.replace('#run=', ''));

describe.each([
  ['first', 0, 'Who wil lead?', 'Another server'],
  ['second', 1, 'Who will lead?', 'Another running server'],
])('The %s edition of a teacher’s lesson', (_, index, ask, rightAnswer) => {
  it('keeps its question, its answers and their ids', async () => {
    const { title, lesson } = documentOf(await readEdition(index)).runDescription!;
    expect(title).toBe(LESSON_TITLE);
    expect(stepsOfLesson(lesson!)).toMatchObject([
      {
        id: 1_799_535_315,
        ask,
        answers: [
          { id: 1_799_535_316, say: 'The crashed server', right: false },
          { id: 1_799_535_317, say: rightAnswer, right: true },
          { id: 1_799_535_318, say: '=1+1, "nobody"', right: false },
        ],
      },
    ]);
  });

  it(
    'shows the answer and the mark of a student who finished the first edition',
    { tags: 'slow' },
    async () => {
      stubBrowserStorage(readSample('student-storage.json'));
      const edition = await readEdition(index);
      expect(progressIn(edition)).toMatchObject({ done: true, right: 0, questions: 1 });
      const lesson = documentOf(edition).runDescription!;
      expect(buildLessonResult(lesson, String).choices).toMatchObject([
        { answer: '=1+1, "nobody"' },
      ]);
      const page = newPage();
      resumeLesson(page, lesson);
      const card = renderInPage(page, createElement(LessonCard, cardProps));
      expect(card).toContain('=1+1, &quot;nobody&quot;');
      expect(card).toContain(enLessonUi.score(0, 1, false));
    },
  );
});

it('opens the teacher’s draft as the second edition', async () => {
  stubBrowserStorage(readSample('teacher-storage.json'));
  const page = newPage();
  await openLessonDraft(page);
  const { title, version, lesson } = documentOf(await readEdition(1)).runDescription!;
  expect(page.store.getState()).toMatchObject({
    sheet: 'make',
    problems: [],
    runDescription: { title, version, lesson },
  });
});

it('marks the results of both editions in one table', async () => {
  const { tables, sheet } = await markClass([readSample('results.txt')]);
  expect(tables.map(({ heading }) => heading)).toEqual([LESSON_TITLE]);
  const rows = tables[0]!.rows.map(({ result, answers }) => [
    result.studentName,
    answers.map(({ question }) => question),
    scoreLessonResult(result),
    result.participation,
  ]);
  const allAnswered = { answered: 1, questions: 1 };
  expect(rows).toEqual([
    ['=张伟 <u>2</u>', ['Who wil lead?'], { right: 0, questions: 1 }, allAnswered],
    ['Ada Lovelace', ['Who will lead?'], { right: 1, questions: 1 }, allAnswered],
  ]);
  // A damaged line would add a row to the spreadsheet.
  expect(sheet.slice(1)).toHaveLength(2);
});

it(
  'restores a reloaded tab, paused with By hand on and Values open',
  { tags: 'slow' },
  async () => {
    stubAddress('?play=no');
    stubBrowserStorage(
      readSample('tab-storage.json').replace('http://localhost:4173', window.location.origin),
    );
    const reload = { type: 'reload' } as PerformanceNavigationTiming;
    using _ = vi.spyOn(performance, 'getEntriesByType').mockReturnValue([reload]);
    const page = newPage();
    expect(await openInitialRun(page)).toBe(true);
    const state = page.store.getState();
    expect(state).toMatchObject({ playing: false, tool: { name: 'by-hand' }, problems: [] });
    expect(pictureOf(state)).toBe('values');
    const { time, moment } = page.playhead();
    const { events, servers } = moment.world;
    expect([time, events]).toEqual([1200, 62]);
    expect(findLeader(moment.world)).toMatchObject({ id: 'S2', node: { currentTerm: 1 } });
    const commands = ['SET <u>k = <marquee>&lt;', 'SET h = 1'];
    expect(
      servers.map(({ node }) => [node.commitIndex, Array.from(node.log, ({ command }) => command)]),
    ).toEqual([
      [1, commands],
      [1, commands],
      [1, commands],
    ]);
  },
);
