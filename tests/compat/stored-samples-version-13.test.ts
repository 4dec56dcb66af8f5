import { createElement } from 'react';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { ScenarioHeadline } from '../../src/app/features/course/scenarios/stop-headline.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { openClassEditor } from '../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { MyClassesMenu } from '../../src/app/features/teacher-tools/class-editor/my-classes-menu.js';
import { openRunFromUrl } from '../../src/app/navigation/open-url.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { presenterWords } from '../../src/i18n/catalogs/presenter.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { renderInPage } from '../support/render-in-page.js';
import {
  goToItem,
  namesIn,
  openEditor,
  openPage,
  openSampleLink,
  visitStops,
} from './sample-pages.js';
import {
  documentOf,
  installSamplesOf,
  marksOfResultsIn,
  progressIn,
  stubBrowserStorage,
} from './stored-samples.js';

/* Files, links, results and browser storage of release 0789de0e. Every later release must read them in the same way. */

const readSample = installSamplesOf('0789de0e');
const sampleFile = (name: string) => new File([readSample(name)], name);
const dropFile = (name: string) => openPage((page) => openUserFiles(page, [sampleFile(name)]));

const CLASS_FILE = 'class-version-13.json';
const FIRST_TITLE = 'Late “no”, 迟到 <i>1/2</i>';
const CLASS = {
  name: 'Class 1',
  items: [{ title: FIRST_TITLE }, { title: 'Catching up' }, { scenario: 'entry-by-entry' }],
};

/** Removes the tags from HTML. Tags that the page shows as text stay, in their escaped form. */
const textOf = (html: string) => html.replaceAll(/<.*?>/g, '');

beforeAll(loadAllLanguages);

it.each([
  'one-entry-per-request',
  'limit-changed-in-a-run',
  'late-rejection-ignored',
  // This link has no `usesSendOrder`, so its leader still acts on the rejection.
  'late-rejection-of-a-program',
  'snapshot-from-the-menu',
  'entry-by-entry-untouched',
  'entry-by-entry-with-a-write',
  'three-per-request-in-a-file',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

it('ignores the late rejection in the file of version 13', { tags: 'slow' }, async () => {
  const { world } = (await dropFile('run-version-13.json')).playhead().moment;
  expect(world).toMatchObject({ events: 8, time: 0 });
  expect(world.event.facts.at(-1)).toMatchObject({
    kind: 'rejection-ignored',
    node: 'S1',
    follower: 'S2',
  });
  expect(findLeader(world)).toMatchObject({
    id: 'S1',
    node: { leadership: { nextIndex: { S2: 5 } } },
  });
});

describe.each([
  ['a dropped file', () => dropFile(CLASS_FILE)],
  ['a link', () => openPage(openRunFromUrl, readSample('class-link.txt').trim())],
])('the class in %s', { tags: 'slow' }, (_, open) => {
  it('is presented with its name and three items', async () => {
    expect((await open()).store.getState()).toMatchObject({
      presenting: true,
      activeClass: { at: 0, document: CLASS },
    });
  });

  it('shows the first item’s title as plain text on its title page', async () => {
    const html = renderInPage(await open(), createElement(ScenarioHeadline));
    expect(textOf(html)).toContain('Late “no”, 迟到 &lt;i&gt;1/2&lt;/i&gt;');
  });

  it('keeps the moments, pictures and typed text of the first run’s stops', async () => {
    expect(visitStops(await open())).toEqual([
      [0, 0, 'replication'],
      [0, 1, 'replication'],
      [0, 4, 'replication', 'Which rejection is <b>late</b>?'],
      [0, 5, 'replication'],
      [0, 6, 'replication'],
      [0, 7, 'replication'],
      [0, 8, 'replication'],
    ]);
  });

  it('keeps the limit of one entry per request and the stops of the second run', async () => {
    const page = await goToItem(await open(), 2);
    expect(page.store.getState().runDescription).toMatchObject({ title: 'Catching up' });
    expect(page.playhead().moment.world.settings.entriesPerRequest).toBe(1);
    const times = [0, 179, 202, 210, 600, 600, 625, 648, 686, 719, 754, 793, 900, 910, 922, 1077];
    const events = [0, 1, 3, 4, 25, 30, 34, 38, 41, 44, 50, 52, 58, 59, 60, 75];
    expect(visitStops(page)).toEqual(times.map((time, i) => [time, events[i], 'replication']));
  });

  it('opens the built-in scenario', async () => {
    const page = await goToItem(await open(), 3);
    expect(page.store.getState().runDescription).toMatchObject({ name: 'entry-by-entry' });
  });
});

describe('the stored class', { tags: 'slow' }, () => {
  it('opens in the editor', async () => {
    expect(classDocumentOf((await openEditor()).class)).toMatchObject(CLASS);
  });

  it('is listed with the time of its last change', async () => {
    const editor = await openEditor();
    const menu = createElement(MyClassesMenu, { editor, onClose() {}, onRename() {} });
    expect(textOf(renderInPage(editor.page, menu))).toContain(
      presenterWords.en.classes.changed(new Date('2027-01-02T18:34:06Z')),
    );
  });

  it('gains no copy when the editor opens the file of an identical class', async () => {
    const editor = await openEditor();
    expect(await openUserFiles(editor.page, [sampleFile(CLASS_FILE)])).toBe(true);
    // The editor's sheet does this when the page asks it to open a class.
    await openClassEditor(editor);
    expect(editor.state.notice).toBe('classFound');
    expect(namesIn(editor)).toEqual([CLASS.name]);
  });

  it('loses its third item on Undo', async () => {
    const editor = await openEditor();
    await editor.step('undo');
    expect(classDocumentOf(editor.class).items).toMatchObject(CLASS.items.slice(0, 2));
  });
});

describe('a student who began the course in aa3d412d', () => {
  beforeEach(() => stubBrowserStorage(readSample('browser-storage-student.json')));

  // Steps are stored counted from 0. These lessons have changed since, so each continues at its first new question.
  it.each([
    ['two-leaders', { step: 7, steps: 8, done: true, right: 2, questions: 5 }],
    ['five-logs', { step: 0, done: false }],
    ['own-term', { step: 2, done: false }],
    ['figure-2', { step: 4, done: true }],
  ] as const)('keeps the progress in the lesson "%s"', async (name, expected) => {
    const read = parseScenario((await LESSON_LOADERS[name]()).default);
    const steps = countLessonSteps(documentOf(read).runDescription!.lesson!);
    expect({ ...progressIn(read), steps }).toMatchObject(expected);
  });
});

it('gives the results of both versions of a lesson their marks', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', 'two-leaders', undefined, { right: 3, questions: 7 }],
    ['Ada Lovelace', 'figure-2', undefined, { right: 2, questions: 7 }],
    ['张伟', 'two-leaders', '2', { right: 3, questions: 7 }],
  ]);
});
