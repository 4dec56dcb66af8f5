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
import type { Log } from '../../src/core/raft/log.js';
import { findServer, type Origin, type World } from '../../src/core/simulation/world.js';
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

/** Returns the index of a write such as `x = 2` in a log, or 0. */
const indexOfWrite = (log: Log, name: string): number =>
  [...log].findIndex(({ command }) => command === `SET ${name}`) + 1;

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
    expect.soft(text.why, title).toBeTruthy();
    expect.soft(`${text.title} ${text.why}`).not.toMatch(/\byour?\b|你/i);
  }
}

beforeAll(() => loadLanguage('zh'));

/** Checks the notes at each stop against the servers' own state. Returns how many there were. */
function checkStops(page: Raftarium): number {
  let count = 0;
  const titles: string[] = [];
  const worlds = worldsOf(page);
  for (const state of statesAtStops(page)) {
    const { title, why } = textAtStop(state);
    const { world } = state.moment;
    const nodesIn = (text: string) => text.match(/S\d/g)!.map((id) => findServer(world, id)!.node);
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
      /(S\d) timed out (\d+) times in a row, which raised its term from (\d+) to (\d+)/g,
    )) {
      check(Number(to) - Number(from) === Number(times));
      for (const term of range(Number(from) + 1, Number(to) + 1))
        check(wasCandidate(state.moment, id!, term));
    }
    for (const [, id, term] of why.matchAll(
      /(S\d) timed out and started an election in term (\d+)/g,
    ))
      check(wasCandidate(state.moment, id!, Number(term)));
    const votes =
      /(S\d) had a majority as soon as it counted the votes of ([^.]+)/.exec(why) ??
      /(S\d) counted the votes of ([^.]+)/.exec(why);
    expect(votes !== null).toBe(world.event.facts.some(({ kind }) => kind === 'became-leader'));
    if (votes) {
      const [[leader], voters] = [nodesIn(votes[1]!), nodesIn(votes[2]!)];
      check(2 * voters.length > world.servers.length);
      for (const { votedFor, currentTerm } of voters)
        check(votedFor === leader!.id || currentTerm > leader!.currentTerm);
    }
    const copies =
      /([^.]+) form the majority that confirmed entry (\d+)/.exec(why) ??
      /counted ([^.]+) as having entry (\d+)/.exec(why);
    if (copies) {
      const terms = nodesIn(copies[1]!).map(({ log }) => log.at(Number(copies[2])).term);
      check(2 * terms.length > world.servers.length);
      check(new Set(terms).size === 1);
    }
    const open = /(S\d) has not committed entry (\d+) yet/.exec(why);
    if (open) check(nodesIn(open[1]!)[0]!.commitIndex < Number(open[2]));
    const lost = /(\w+ = \d+) (?:is|are) lost, because (S\d) has committed/.exec(why);
    if (lost) {
      const { log, commitIndex } = nodesIn(lost[2]!)[0]!;
      const holder = world.servers.find(({ node }) => indexOfWrite(node.log, lost[1]!) > 0);
      check(indexOfWrite(log, lost[1]!) === 0);
      check(holder === undefined || commitIndex > holder.node.commitIndex);
    }
    for (const fact of world.event.facts)
      if (fact.kind === 'term-adopted' && fact.role === 'leader')
        check(/step(s|ped)? down/.test(title + why));
    count += [votes, copies, open].filter(Boolean).length;
  }
  return count;
}

it('names the voters and the copies, and says that a stored entry is not committed', async () => {
  const page = await openMovesAsItem([crash('S2'), timeOut('S1'), 50, write(1)]);
  expect(checkStops(page)).toBe(2);
  expect(checkStops(await openAsSavedEarlier(page))).toBe(3);
});

it('counts the timeouts of a server that was cut off', async () => {
  const page = await openMovesAsItem([timeOut('S1'), 50, isolate('S3'), write(1), 800, heal, 900]);
  expect(checkStops(page)).toBeGreaterThan(2);
  expect(checkStops(await openAsSavedEarlier(page))).toBeGreaterThan(3);
});

it(
  'says only what the leader counted once a bug has changed a decision',
  { tags: 'slow' },
  async () => {
    const { run, view } = loadScenario('figure-8-mistake');
    const author = await openItemNamed('scenario/figure-8-mistake');
    const events = statesAtStops(author).at(-1)!.moment.world.events;
    const page = await openAsItem({
      run: { ...run, branches: [{ ...run.branches[0]!, events }] },
      view,
    });
    expect(checkStops(page)).toBeGreaterThan(3);
    expect(
      statesAtStops(page)
        .map((state) => textAtStop(state).why)
        .join(),
    ).toMatch(/counted the votes of/);
  },
);

it.each(range(1, 1 + sampleSize(6, 30)))(
  'gives improvised run %i true notes and changing titles',
  { tags: 'slow' },
  async (seed) => {
    const page = await openAsItem(improviseRun(seed, seed % 2 === 0 ? 3 : 5).document);
    expect(checkStops(page)).toBeGreaterThan(3);
  },
);

it('lists the requests that share a stop in the order of the leader’s log', async () => {
  const moves = [timeOut('S1'), 50, write(7), write(3), write(5), 100];
  const page = await openAsSavedEarlier(await openMovesAsItem(moves));
  const lists = [...statesAtStops(page)].flatMap((state) => {
    const listed = /The requests are ([^.]+)/.exec(textAtStop(state).why)?.[1];
    const { log } = findServer(state.moment.world, 'S1')!.node;
    const stored = range(1, log.length + 1).map((index) => log.at(index).command.at(-1));
    return listed === undefined ? [] : { listed: listed.match(/\d/g), stored };
  });
  expect(lists).toHaveLength(2);
  for (const { listed, stored } of lists) expect(listed).toEqual(stored);
});

const STAGED: readonly [string, readonly StagedMove[], Partial<Origin>, RegExp][] = [
  ['a saved vote', VOTE_SURVIVES_RESTART, {}, /compete.*still knows that it voted/],
  [
    'a lost vote',
    [timeOut('S1'), 50, crash('S2'), restart('S2')],
    { preset: 'memory-only' },
    /comes back in term 0/,
  ],
  ['a race', TIMER_RACE, { nodes: 5, settings: {} }, /52 ms for S3.*S4 votes for S2.*Split vote/],
  [
    'typed logs',
    [crash('S2'), restart('S2'), timeOut('S1'), 150, write(1)],
    originOfLogs('1,1,3,3/1,1,3,3/1,2,2'),
    /is in term 3.*rejects.*nextIndex.*Earlier entries/,
  ],
];

it.each(STAGED)('tells the truth about %s', async (_, moves, origin, pattern) => {
  const page = await openMovesAsItem(moves, origin);
  checkStops(page);
  expect(JSON.stringify(statesAtStops(page).map(textAtStop))).toMatch(pattern);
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
