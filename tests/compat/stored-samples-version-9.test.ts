import { expect, it, vi } from 'vitest';
import { activeStepAtPlayhead } from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { openInitialRun } from '../../src/app/navigation/open-url.js';
import { exitPageMode } from '../../src/app/shell/exit-page-mode.js';
import { isOnClassDetour } from '../../src/app/store/modes/class-item.js';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import {
  documentOf,
  installSamplesOf,
  openItemOfLink,
  openWithoutNotes,
  stubAddress,
  itemsOfLink,
  migratedItems,
} from './stored-samples.js';

/* Files, links, results and browser storage of release 7cff5ffc. Every later release must read them in the same way. */

const readSample = installSamplesOf('7cff5ffc');
const classLink = () => readSample('class-link.txt').trim();
const open = (text: string) => openWithoutNotes(documentOf(parseRunFile(text, 0)));
const newPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

function summarize(page: Raftarium) {
  const world = page.playhead().moment.world;
  const leader = findLeader(world);
  return {
    events: world.events,
    time: world.time,
    leader: [leader?.id, leader?.node.currentTerm],
    logs: world.servers.map(({ node }) => Array.from(node.log, ({ command }) => command)),
    commitIndexes: world.servers.map(({ node }) => node.commitIndex),
    values: world.servers.map(({ machine }) => machine),
    lessonStep: activeStepAtPlayhead(page),
  };
}

const onAllThree = <T>(value: T) => [value, value, value];

const RUN_OF_VERSION_9 = {
  events: 67,
  time: 1091,
  leader: ['S1', 4],
  logs: onAllThree(['add', 'SET x = 1', 'jmp', 'ret', 'ADD x 2']),
  commitIndexes: onAllThree(5),
  values: onAllThree({ x: '3' }),
};

const RUN_INSIDE_FOLD = {
  events: 245,
  time: 4948,
  leader: ['S2', 1],
  values: onAllThree({ x: '1' }),
};

const FIRST_STEP_OF_TEACHERS_LESSON = {
  events: 55,
  lessonStep: {
    progress: { step: 0 },
    lesson: { parts: [{ steps: [{ ask: 'S3 has crashed. Who leads next?' }, {}, {}] }] },
  },
};

it('opens the file of version 9 with its foreign commands', () => {
  expect(summarize(open(readSample('run-version-9.json')))).toMatchObject(RUN_OF_VERSION_9);
});

it('reads the titles in the class link', async () => {
  expect(await itemsOfLink(classLink())).toMatchObject([
    { title: '=1+1 <b>x</b>, 50% & ~选举/2' },
    { title: 'Who can lead?' },
    { title: 'Week 3: Élections, 选举' },
  ]);
});

it('makes the stored class the first of My classes', async () => {
  localStorage.setItem(
    'raftarium.class',
    JSON.stringify(classLink().replace('#class=', '').split(',')),
  );
  expect(await migratedItems()).toEqual(await itemsOfLink(classLink()));
});

it('opens the pasted run in the class link at its start', async () => {
  const page = await openItemOfLink(classLink(), 1);
  expect(page.playhead().time).toBe(0);
  page.seekEvent(RUN_OF_VERSION_9.events);
  page.seekBy(RUN_OF_VERSION_9.time - page.playhead().time);
  expect(summarize(page)).toMatchObject(RUN_OF_VERSION_9);
});

it('opens the pasted logs in the class link with their commands, and hides the answers', async () => {
  const { sheet, logSheet } = (await openItemOfLink(classLink(), 2)).store.getState();
  expect(sheet).toBe('logs');
  expect(logSheet).toMatchObject({
    hidden: ['occur', 'elect', 'safe'],
    question: {
      logs: [
        [1, 1, 2],
        [1, 1],
        [1, 3],
      ],
      commands: [
        ['add', 'cmp', 'jmp'],
        ['add', 'cmp'],
        ['add', 'div'],
      ],
    },
  });
});

it('opens the teacher’s lesson in the class link', async () => {
  expect(summarize(await openItemOfLink(classLink(), 3))).toMatchObject(
    FIRST_STEP_OF_TEACHERS_LESSON,
  );
});

it('gives the result its mark', () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  expect(results.map((result) => [result.studentName, scoreLessonResult(result)])).toEqual([
    ['Zoë Müller', { right: 3, questions: 6 }],
  ]);
});

it('opens the browser tab’s run inside a fold', () => {
  expect(summarize(open(readSavedBrowserTab()?.run as string))).toMatchObject(RUN_INSIDE_FOLD);
});

it('starts the unfinished lesson over, because it has a new version', async () => {
  const page = newPage();
  await openLessonByName(page, 'five-logs');
  expect(activeStepAtPlayhead(page)).toMatchObject({
    phase: 'awaiting-answer',
    step: { ask: { en: 'Who could win with these five logs?' } },
  });
});

it(
  'restores the detour from the class after a reload, and Exit returns to the class’s lesson',
  { tags: 'slow' },
  async () => {
    stubAddress(`${classLink()}&at=3`);
    vi.stubGlobal('performance', { now: () => 0, getEntriesByType: () => [{ type: 'reload' }] });
    const page = newPage();
    page.setPresenting(true);
    await openInitialRun(page);
    expect(summarize(page)).toMatchObject(RUN_INSIDE_FOLD);
    expect(isOnClassDetour(page.store.getState())).toBe(true);
    exitPageMode(page);
    expect(page.store.getState()).toMatchObject({ presenting: true, activeClass: { at: 2 } });
    expect(summarize(page)).toMatchObject(FIRST_STEP_OF_TEACHERS_LESSON);
  },
);
