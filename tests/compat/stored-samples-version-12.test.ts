import { createElement } from 'react';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { HeadlineText } from '../../src/app/diagrams/headline/headline-text.js';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import {
  openPastedText,
  openUserFiles,
} from '../../src/app/features/explore/open-files/open-files.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { openClassEditor } from '../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { openRunFromUrl } from '../../src/app/navigation/open-url.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { logSheetOfItem, type LogsItem } from '../../src/formats/class-document.js';
import { loadAllLanguages, loadedWords } from '../../src/i18n/languages.js';
import { statesAtStops, textAtStop } from '../support/drafted-class.js';
import { renderInPage } from '../support/render-in-page.js';
import {
  goToItem,
  namesIn,
  openEditor,
  openPage,
  openSampleLink,
  pictureOf,
  visitStops,
} from './sample-pages.js';
import { installSamplesOf } from './stored-samples.js';

/* Files, links and browser storage of release aa3d412d. Every later release must read them in the same way. */

const readSample = installSamplesOf('aa3d412d');
const classLink = () => readSample('class-link.txt').trim();
const sampleFile = (name: string) => new File([readSample(name)], name);

const CLASS_FILE = 'class-version-12.json';
const CLASS_NAME = 'Week 5: Réplication & 复制, 50%';
const ARABIC = 'يصوّت S1 لصالح S2.';
const LONG_EXPLANATION =
  'Three rules:\n• a majority stores it\n• it is of the leader’s term\n• <b>then</b> it is applied.' +
  ' The leader waits for a majority before it answers the client.'.repeat(5);

const dropFile = (name: string) => openPage((page) => openUserFiles(page, [sampleFile(name)]));
const openClassLink = () => openPage(openRunFromUrl, classLink());

function openHostedClass(): Promise<Raftarium> {
  vi.stubGlobal('fetch', async () => new Response(readSample(CLASS_FILE)));
  return openPage(openRunFromUrl, `?lesson=https://school.example/${CLASS_FILE}`);
}

beforeAll(loadAllLanguages);

it.each([
  ['replication-of-a-write', 'replication'],
  ['replication-of-a-repair', 'replication'],
  ['replication-by-hand', 'replication'],
  ['replication-with-terms-alone', 'replication, terms'],
  ['figure-8-in-replication', 'replication'],
  // These links contain no picture, because the release saved one only in Replication.
  ['equal-commands', 'cluster'],
  ['space-time-of-a-race', 'cluster'],
  ['terms-alone', 'cluster'],
] as const)(
  'opens the link "%s" with its state and picture',
  { tags: 'slow' },
  async (name, picture) => {
    const page = await openSampleLink(readSample('links.json'), name);
    expect(pictureOf(page.store.getState())).toBe(picture);
  },
);

describe.each([
  ['a dropped file', () => dropFile(CLASS_FILE)],
  ['a hosted file', openHostedClass],
  ['a link', openClassLink],
])('the class in %s', { tags: 'slow' }, (_, open) => {
  const presentItem = async (number: number) =>
    (await goToItem(await open(), number)).store.getState();

  it('is presented with its name and four items', async () => {
    expect((await open()).store.getState()).toMatchObject({
      presenting: true,
      activeClass: {
        at: 0,
        document: {
          name: CLASS_NAME,
          items: [
            { title: 'Catching up (part 1/2)' },
            { title: 'Who can win?' },
            { title: 'Homework, part 1', lesson: 'write' },
            { comparison: 'pre-vote' },
          ],
        },
      },
    });
  });

  it('keeps the moments, pictures and typed texts of the run’s stops', async () => {
    const page = await open();
    expect(page.store.getState().runDescription).toMatchObject({
      title: 'Catching up (part 1/2)',
      watch: 'One follower misses a write.',
    });
    expect(visitStops(page)).toEqual([
      [0, 0, 'cluster'],
      [0, 1, 'replication'],
      [0, 2, 'space-time'],
      [24, 4, 'replication'],
      [39, 5, 'text', 'Is the write committed?', ARABIC],
      [39, 5, 'replication', 'Not yet.', LONG_EXPLANATION],
      [100, 11, 'replication'],
      [100, 12, 'replication'],
      [122, 14, 'replication'],
      [132, 16, 'replication'],
      [180, 22, 'replication'],
      [257, 24, 'replication'],
    ]);
  });

  it('ends the run with S1 as leader and the write on all servers', async () => {
    const { world } = statesAtStops(await open()).at(-1)!.moment;
    expect(findLeader(world)).toMatchObject({ id: 'S1', node: { currentTerm: 1 } });
    expect(world.servers.map(({ machine }) => machine)).toEqual([
      { owner: 'alice' },
      { owner: 'alice' },
      { owner: 'alice' },
    ]);
  });

  it('shows the logs with their headline and explanation', async () => {
    const { logSheet, activeClass } = await presentItem(2);
    expect(logSheet).toMatchObject({
      question: {
        logs: [
          [1, 1, 2],
          [1, 1],
          [1, 3],
        ],
      },
      slide: {
        title: 'Which server can become leader?',
        why: 'Compare the last terms,\nthen the lengths.',
      },
    });
    // A presentation always reveals the answers one by one. The item's own setting is for the editor and the hand-out.
    expect(logSheetOfItem(activeClass!.document.items[1] as LogsItem).hidden).toEqual([]);
  });

  it('opens the renamed lesson', async () => {
    expect((await presentItem(3)).runDescription?.lesson).toMatchObject({ name: 'write' });
  });

  it('opens the comparison', async () => {
    expect((await presentItem(4)).comparison).toBe('pre-vote');
  });
});

/** Renders the explanation of a stop, counted from 1, and returns the direction and the escaped text of each line. */
async function linesAtStop(number: number): Promise<readonly (readonly string[])[]> {
  const raftarium = await openClassLink();
  const state = statesAtStops(raftarium)[number - 1]!;
  const { title, why = '' } = stopHeadlineOf(state, loadedWords('en'))!;
  const html = renderInPage(raftarium, createElement(HeadlineText, { title, why }));
  return html
    .slice(html.indexOf('</h1>'))
    .split('<span class="headline-line" dir="')
    .slice(1)
    .map((line) => [line.slice(0, 3), line.slice(5).replaceAll(/<.*?>/g, '').trim()]);
}

describe('a typed explanation', { tags: 'slow' }, () => {
  it('runs from right to left if it is Arabic', async () => {
    expect(await linesAtStop(4)).toEqual([['rtl', ARABIC]]);
  });

  it('keeps its line breaks, and shows HTML tags as plain text', async () => {
    expect(await linesAtStop(5)).toEqual([
      ['ltr', 'Three rules:'],
      ['ltr', '• a majority stores it'],
      ['ltr', '• it is of the leader’s term'],
      ['ltr', expect.stringContaining('• &lt;b&gt;then&lt;/b&gt; it is applied.')],
    ]);
  });
});

it('keeps the pictures of the scenario file', { tags: 'slow' }, async () => {
  const page = await dropFile('scenario-pictures.json');
  expect(pictureOf(page.store.getState())).toBe('space-time');
  expect(visitStops(page).map(([time, , picture]) => [time, picture])).toEqual([
    [0, 'space-time'],
    [60, 'cluster'],
    [100, 'text'],
    [100, 'replication, terms'],
    [150, 'replication, terms'],
    [300, 'cluster'],
  ]);
});

const WEEK_6 = { name: 'Week 6', items: [{ lesson: 'leader' }] };

describe('the stored classes', () => {
  it('open at the class that was edited last, and list both classes', async () => {
    const editor = await openEditor();
    expect(classDocumentOf(editor.class)).toEqual(WEEK_6);
    expect(namesIn(editor)).toEqual([CLASS_NAME, 'Week 6']);
  });

  it('include a deleted class that can be restored', async () => {
    const editor = await openEditor();
    const deleted = editor.library.listDeleted();
    expect(deleted).toMatchObject([{ stored: { name: 'Scrapped' } }]);
    await editor.addClass(deleted[0]!);
    expect(classDocumentOf(editor.class)).toEqual({
      name: 'Scrapped',
      items: [{ scenario: 'figure-8' }],
    });
  });

  it('keep the changes for Redo and Undo', { tags: 'slow' }, async () => {
    const editor = await openEditor();
    await editor.step('redo');
    expect(editor.class.name).toBe('Week 6, undone');
    await editor.step('undo');
    expect(classDocumentOf(editor.class)).toEqual(WEEK_6);
    await editor.step('undo');
    expect(classDocumentOf(editor.class).items).toMatchObject([
      { title: 'Leader crash' },
      { lesson: 'leader' },
    ]);
    expect(textAtStop(statesAtStops(editor.state.scratch!)[0]!).title).toBe(
      'Der Leader fällt aus.',
    );
  });

  it.each([
    ['file', (page: Raftarium) => openUserFiles(page, [sampleFile(CLASS_FILE)])],
    ['link', (page: Raftarium) => openPastedText(page, `https://raftarium.example/${classLink()}`)],
  ])(
    'gain no copy when the editor opens the %s of an identical class',
    { tags: 'slow' },
    async (_, open) => {
      const editor = await openEditor();
      expect(await open(editor.page)).toBe(true);
      // The editor's sheet does this when the page asks it to open a class.
      await openClassEditor(editor);
      expect(editor.state).toMatchObject({
        notice: 'classFound',
        shown: { stored: { name: CLASS_NAME } },
      });
      expect(namesIn(editor)).toEqual([CLASS_NAME, 'Week 6']);
    },
  );
});
