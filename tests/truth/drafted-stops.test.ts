import { range } from 'd3';
import { beforeAll, expect, it } from 'vitest';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import {
  showStops,
  stopsOf,
  newStopAt,
} from '../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { withStop } from '../../src/app/features/teacher-tools/class-editor/stop-editing.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { loadedWords, loadLanguage } from '../../src/i18n/languages.js';
import type { Raftarium } from '../../src/app/store/store.js';
import type { Moment } from '../../src/core/history/moment.js';
import { type Origin, type World } from '../../src/core/simulation/world.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { improviseRun } from '../browser/support/improvised-run.js';
import {
  openAsItem,
  openAsSavedEarlier,
  openItemNamed,
  openMovesAsItem,
  statesAtStops,
  textAtStop,
  TIMER_RACE,
  VOTE_SURVIVES_RESTART,
} from '../support/drafted-class.js';
import { sampleSize } from '../support/sample-size.js';
import { originOfLogs, type StagedMove } from '../support/staged-run.js';
import { crash, heal, isolate, restart, timeOut, write } from '../support/short-runs.js';
import { findFalseStateNotes } from './stop-state-notes.js';

function wasCandidate({ world, timeline }: Moment, id: string, term: number): boolean {
  const lane = timeline.lanes[world.servers.findIndex((server) => server.id === id)]!;
  return range(1, lane.length + 1).some(
    (i) => lane.at(i).role === 'candidate' && lane.at(i).term === term,
  );
}

function worldsOf(page: Raftarium): readonly World[] {
  page.goToStop(stopsOf(page).at(-1)!);
  const moments = [page.run().at(0, 0)];
  while (moments.length <= page.playhead().moment.world.events)
    moments.push(page.run().peek(0, moments.at(-1)!));
  return moments.map(({ world }) => world);
}

/** Checks that a stop has a true explanation, and that it does not address the reader in either language. */
function checkText(state: AppState, worlds: readonly World[]): void {
  const { title, why } = textAtStop(state);
  expect
    .soft(findFalseStateNotes(`${title} ${why}`, state.moment.world, (i) => worlds[i]!))
    .toEqual([]);
  for (const language of ['en', 'zh'] as const) {
    const text = stopHeadlineOf(state, loadedWords(language))!;
    // A question needs no reason, because the next stop answers it.
    expect.soft(text.why ?? title.endsWith('?'), title).toBeTruthy();
    expect.soft(`${text.title} ${text.why}`).not.toMatch(/\byour?\b|你/i);
  }
}

beforeAll(() => loadLanguage('zh'));

/** Checks the notes at each stop against the servers' own state. Returns the number of stops. */
function checkStops(page: Raftarium): number {
  const titles: string[] = [];
  const worlds = worldsOf(page);
  for (const state of statesAtStops(page)) {
    const { title, why } = textAtStop(state);
    const { world } = state.moment;
    expect.soft(title, `at ${world.time} ms`).not.toBe(titles.at(-1));
    expect
      .soft(
        titles.slice(-2).filter((one) => why.includes(one)),
        `${title} ${why}`,
      )
      .toEqual([]);
    titles.push(title);
    checkText(state, worlds);
    const check = (isTrue: boolean): void => expect(isTrue, `${title} ${why}`).toBe(true);
    for (const [, id, times, from, to] of why.matchAll(
      /(S\d)’s (\d+) timeouts in a row have raised its term from (\d+) to (\d+)/g,
    )) {
      check(Number(to) - Number(from) === Number(times));
      for (const term of range(Number(from) + 1, Number(to) + 1))
        check(wasCandidate(state.moment, id!, term));
    }
    for (const fact of world.event.facts)
      if (fact.kind === 'term-adopted' && fact.role === 'leader')
        check(/step(s|ped)? down/.test(title + why));
  }
  return titles.length;
}

const textsOf = (page: Raftarium): string => JSON.stringify(statesAtStops(page).map(textAtStop));

it('says that a stored entry is not committed yet', async () => {
  const page = await openMovesAsItem([crash('S2'), timeOut('S1'), 50, write(1)]);
  const earlier = await openAsSavedEarlier(page);
  for (const one of [page, earlier]) checkStops(one);
  expect(textsOf(earlier)).toMatch(/has not committed entry\s1 yet/);
});

it('counts the timeouts of a server that was cut off', async () => {
  const page = await openMovesAsItem([timeOut('S1'), 50, isolate('S3'), write(1), 800, heal, 900]);
  for (const one of [page, await openAsSavedEarlier(page)]) checkStops(one);
  expect(textsOf(page)).toMatch(/S3’s \d timeouts in a row/);
});

it('states no guarantee once a bug has changed a decision', { tags: 'slow' }, async () => {
  const { run, view } = loadScenario('figure-8-mistake');
  const author = await openItemNamed('scenario/figure-8-mistake');
  const events = statesAtStops(author).at(-1)!.moment.world.events;
  const page = await openAsItem({
    run: { ...run, branches: [{ ...run.branches[0]!, events }] },
    view,
  });
  expect(checkStops(page)).toBeGreaterThan(3);
  expect(textsOf(page).split('correct Raft').slice(1).join()).toMatch(
    /applied different|leads without/,
  );
  expect(textsOf(page).split('correct Raft').slice(1).join()).not.toMatch(
    /never committed|every later leader|nobody else/,
  );
});

it.each(range(1, 1 + sampleSize(6, 30)))(
  'gives improvised run %i true notes and changing titles',
  { tags: 'slow' },
  async (seed) => {
    const page = await openAsItem(improviseRun(seed, seed % 2 === 0 ? 3 : 5).document);
    expect(checkStops(page)).toBeGreaterThan(3);
  },
);

const STAGED: readonly [string, readonly StagedMove[], Partial<Origin>, RegExp][] = [
  ['a saved vote', VOTE_SURVIVES_RESTART, {}, /its vote for S\d and its log from its disk/],
  [
    'a lost vote',
    [timeOut('S1'), 50, crash('S2'), restart('S2')],
    { preset: 'memory-only' },
    /did not survive the crash|as a follower in term 0/,
  ],
  ['a race', TIMER_RACE, { nodes: 5, settings: {} }, /S4 vote.*Split vote/],
  [
    'typed logs',
    [crash('S2'), restart('S2'), timeOut('S1'), 150, write(1)],
    originOfLogs('1,1,3,3/1,1,3,3/1,2,2'),
    /rejects.*try an earlier entry.*from earlier terms/,
  ],
];

it.each(STAGED)('tells the truth about %s', async (_, moves, origin, pattern) => {
  const page = await openMovesAsItem(moves, origin);
  checkStops(page);
  expect(textsOf(page)).toMatch(pattern);
});

it.each(STAGED)(
  'explains a stop that is added anywhere in %s',
  { tags: 'slow' },
  async (_, moves, origin) => {
    const page = await openMovesAsItem(moves, origin);
    const worlds = worldsOf(page);
    const points = worlds.flatMap(({ time, events }) =>
      [time, Math.max(time, (worlds[events + 1]?.time ?? time + 30) - 1)].map((at) =>
        newStopAt(page, { at, events }),
      ),
    );
    showStops(
      page,
      'Mine',
      points.reduce((stops, stop) => withStop(stops, stop), stopsOf(page)),
    );
    expect(stopsOf(page).length).toBeGreaterThanOrEqual(worlds.length);
    for (const state of statesAtStops(page)) checkText(state, worlds);
  },
);
