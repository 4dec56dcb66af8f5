import { beforeAll, expect, it } from 'vitest';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { openForEditing } from '../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { withRestoredText } from '../../src/app/features/teacher-tools/class-editor/stop-editing.js';
import { makeGoalMove } from '../../src/app/features/course/lesson/goal-runner.js';
import { openInitialRun } from '../../src/app/navigation/open-url.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import { lessonGoalOf } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { loadAllLanguages, loadedWords } from '../../src/i18n/languages.js';
import { endOfTurn } from '../../src/teaching/scenarios/goal-turn.js';
import { descriptionWithOutline } from '../../src/teaching/story/scenario-outline.js';
import { statesAtStops, textAtStop } from '../support/drafted-class.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import {
  documentOf,
  installSamplesOf,
  openItemOfLink,
  openWithoutNotes,
  stubAddress,
  stubBrowserStorage,
  itemsOfLink,
  migratedItems,
} from './stored-samples.js';

/* Files, links and browser storage of release 888b1a75. Every later release must read them in the same way. */

const readSample = installSamplesOf('888b1a75');
const classLink = () => readSample('class-link.txt').trim();
const openFile = (name: string) =>
  openWithoutNotes(documentOf(parseRunFile(readSample(name), 0)), descriptionWithOutline);
const newPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const openStoredItem = async (index: number) =>
  openForEditing(newPage(), (await migratedItems())[index]!);

async function openItemLink(): Promise<Raftarium> {
  const link = readSample('item-link.txt').trim().replace('#run=', '');
  return openWithoutNotes(documentOf(await decodeRunLink(link)), descriptionWithOutline);
}

const RUN_TITLE = 'Week 4: Élections, 50% & <b>选举</b>/2';
const LAST_EDIT = 'Typed just before the tab closed';
/** Stands for a text that the page writes in the viewer's language. Later releases may reword it. */
const GENERATED = Symbol('generated');

/** Visits each stop, and returns its time and event. After the title page, it adds the headline and explanation. */
function visitStops(page: Raftarium): readonly unknown[] {
  return activeStops(page.store.getState()).map((stop) => {
    page.goToStop(stop);
    const { time, moment } = page.playhead();
    if (stop.place === 'start') return [time, moment.world.events];
    const [en, zh] = (['en', 'zh'] as const).map((language) => {
      const state = page.store.getState();
      const preferences = { ...state.preferences, language };
      return stopHeadlineOf({ ...state, preferences }, loadedWords(language))!;
    });
    const texts = (['title', 'why'] as const).map((field) =>
      en![field] === zh![field] ? (en![field] ?? '').replaceAll(/\s/g, ' ') : GENERATED,
    );
    return [time, moment.world.events, ...texts];
  });
}

beforeAll(loadAllLanguages);

it('opens the file of version 11 with S3 cut off', () => {
  const { world } = openFile('run-version-11.json').playhead().moment;
  expect(findLeader(world)).toMatchObject({ id: 'S1', node: { currentTerm: 1 } });
  expect(world).toMatchObject({
    events: 58,
    time: 847,
    servers: [
      { node: { commitIndex: 1 }, machine: { x: '1' } },
      { node: { commitIndex: 1 }, machine: { x: '1' } },
      { node: { currentTerm: 3, log: { length: 0 } } },
    ],
  });
  expect(world.servers[2]!.node.candidacy).not.toBeNull();
});

it.each([
  ['the class link', () => itemsOfLink(classLink())],
  ['the stored class', migratedItems],
])('reads the three items in %s', async (_, readItems) => {
  expect(await readItems()).toMatchObject([
    { title: RUN_TITLE },
    { title: 'Leader crash' },
    { title: 'Homework, part 1', lesson: 'write' },
  ]);
});

it.each([
  ['the class link', () => openItemOfLink(classLink(), 1), GENERATED],
  ['the item’s link', openItemLink, GENERATED],
  ['the scenario file', async () => openFile('scenario-edited.json'), LAST_EDIT],
  ['the stored class', () => openStoredItem(0), LAST_EDIT],
])(
  'keeps the stops and texts of the edited run in %s',
  { tags: 'slow' },
  async (_, open, firstHeadline) => {
    const page = await open();
    expect(page.store.getState().runDescription).toMatchObject({
      title: RUN_TITLE,
      watch: 'Timers, cuts and one write.',
    });
    expect(visitStops(page)).toEqual([
      [0, 2],
      [0, 3, firstHeadline, GENERATED],
      [60, 4, GENERATED, GENERATED],
      [100, 6, 'Who has voted for S1?', ''],
      [107, 7, GENERATED, GENERATED],
      [300, 19, GENERATED, GENERATED],
      [300, 20, GENERATED, '“Stored” isn’t committed: 1/3, {x}, 多数.'],
      [360, 26, GENERATED, ''],
      [407, 27, 'Запись уже в пути', ''],
      [428, 28, GENERATED, GENERATED],
      [439, 29, GENERATED, GENERATED],
      [520, 32, GENERATED, GENERATED],
      [521, 33, GENERATED, GENERATED],
    ]);
  },
);

it.each([
  ['the class link', () => openItemOfLink(classLink(), 2)],
  ['the stored class', () => openStoredItem(1)],
])('keeps the stops and both headlines of the copied scenario in %s', async (_, open) => {
  const page = await open();
  const stops = activeStops(page.store.getState());
  expect(stops.map(({ at }) => at)).toEqual([430, 460, 643, 649, 933, 1074, 1100]);
  expect(textAtStop(statesAtStops(page)[0]!).title).toBe('Der Leader fällt aus.');
  expect(withRestoredText(stops[1]!).title).toMatchObject({
    en: 'S3 crashes, and its heartbeats stop.',
  });
});

it('opens the renamed lesson in the class link', { tags: 'slow' }, async () => {
  const { runDescription } = (await openItemOfLink(classLink(), 3)).store.getState();
  expect(runDescription?.lesson).toMatchObject({ name: 'write' });
});

it('continues the attempt at a lesson’s goal', { tags: 'slow' }, async () => {
  stubBrowserStorage(readSample('browser-storage-student.json'));
  stubAddress('');
  const page = newPage();
  const attempt = () => lessonGoalOf(page.store.getState().tool);
  await openInitialRun(page);
  await expect.poll(attempt).toMatchObject({
    name: 'vote-twice',
    moves: [
      { kind: 'crash', server: 'S3' },
      { kind: 'restart', server: 'S3' },
    ],
  });
  expect(page.playhead().moment.world).toMatchObject({ events: 11, time: 74 });
  makeGoalMove(page, { kind: 'elect', server: 'S2' });
  const turn = attempt()!.turn!;
  expect(turn.outcome?.why).toBe('solved');
  expect(endOfTurn(turn).world.servers.filter(({ node }) => node.leadership)).toMatchObject([
    { id: 'S1', node: { currentTerm: 1 } },
    { id: 'S2', node: { currentTerm: 1 } },
  ]);
});
