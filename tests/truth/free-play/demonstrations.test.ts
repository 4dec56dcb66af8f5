import { afterEach, describe, expect, it, vi } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../../src/app/diagrams/headline/headline-source.js';
import { shownHeadlineOf } from '../../../src/app/features/course/scenarios/shown-headline.js';
import { searchControllerFor } from '../../../src/app/features/explore/break-it/counterexample-controller.js';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { searchForCounterexample } from '../../../src/teaching/model-check/find-counterexample.js';
import { openBugRepro } from '../../../src/app/features/panels/violations/open-bug-repro.js';
import { openRerunWithoutBug } from '../../../src/app/features/panels/violations/rerun-without-bug.js';
import { findSafetyWarning } from '../../../src/app/diagrams/log/safety-warning.js';
import { readingTimeMs } from '../../../src/app/store/playback/stop-reading-time.js';
import { demonstrationWords } from '../../../src/i18n/catalogs/demonstrations.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { findAllLeaders, type World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { watch } from './watch.js';

/** The real ms that a demonstration may play before each of its pauses. */
const MAX_MS_TO_WRONG_STEP = 16_000;
const MAX_MS_TO_HARM = 20_000;

afterEach(() => void vi.unstubAllGlobals());

function openDemonstration(bug: BugName): Raftarium {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openBugRepro(page, bug);
  vi.unstubAllGlobals();
  return page;
}

function worldsOf(page: Raftarium): readonly World[] {
  const [run, { id }] = [page.run(), page.branch()];
  const moments = [run.at(id, 0)];
  while (moments.length <= page.playhead().moment.world.events)
    moments.push(run.peek(id, moments.at(-1)!));
  return moments.map(({ world }) => world);
}

const nodesIn = (worlds: readonly World[]) =>
  worlds.flatMap(({ servers }) => servers.map(({ node }) => node));
const distinct = (values: readonly string[]): number => new Set(values).size;
const termsWon = (worlds: readonly World[]): number =>
  distinct(
    nodesIn(worlds).flatMap(({ leadership, currentTerm }) => (leadership ? `${currentTerm}` : [])),
  );
const mostVotes = (worlds: readonly World[]): number => {
  const votes = nodesIn(worlds).filter(({ votedFor }) => votedFor !== null);
  const ballots = distinct(votes.map(({ id, currentTerm }) => `${id} ${currentTerm}`));
  return (
    distinct(votes.map(({ id, currentTerm, votedFor }) => `${id} ${currentTerm} ${votedFor}`)) -
    ballots +
    1
  );
};
const highestCommit = (worlds: readonly World[]): number =>
  Math.max(...nodesIn(worlds).map(({ commitIndex }) => commitIndex));
const leaderlessMs = (worlds: readonly World[], end: number): number =>
  worlds.reduce(
    (sum, world, i) =>
      sum + (findAllLeaders(world).length === 0 ? (worlds[i + 1]?.time ?? end) - world.time : 0),
    0,
  );
const keepsFirstLeader = (worlds: readonly World[]): boolean =>
  termsWon(worlds) === 1 && findAllLeaders(worlds.at(-1)!).length === 1;
const resentEntries = (worlds: readonly World[]): number =>
  worlds.reduce((sum, { event }, i) => {
    if (event.kind !== 'message' || event.exchange.path !== '/append_entries') return sum;
    const { to, request, phase } = event.exchange;
    const { log } = worlds[i - 1]!.servers.find(({ id }) => id === to)!.node;
    const known = request.entries.filter((_, j) => request.prevLogIndex + j < log.length);
    return sum + (phase === 'request' ? known.length : 0);
  }, 0);

/** Checks the two sentences about a harm. It gets their numbers, the worlds with the bug, and those without it. */
type HarmCheck = (
  numbers: readonly number[],
  faulty: readonly World[],
  correct: readonly World[],
) => boolean;

const HARM_CHECKS: Readonly<Record<string, HarmCheck>> = {
  elections: ([count], faulty, correct) =>
    keepsFirstLeader(correct) &&
    distinct(
      nodesIn(faulty).flatMap(({ id, candidacy }) => (candidacy ? `${id} ${candidacy.term}` : [])),
    ) ===
      count! + 1,
  successors: (_, faulty, correct) => termsWon(faulty) === 2 && keepsFirstLeader(correct),
  repeated: ([count], faulty, correct) =>
    resentEntries(faulty) === count && resentEntries(correct) === 0,
  leaderless: ([extraMs], faulty, correct) => {
    const { time } = faulty.at(-1)!;
    return extraMs === leaderlessMs(faulty, time) - leaderlessMs(correct, time);
  },
  stale: (_, faulty, correct) =>
    findAllLeaders(faulty.at(-1)!).length === 2 && findAllLeaders(correct.at(-1)!).length === 1,
  committed: ([index], faulty, correct) =>
    highestCommit(faulty) === 0 && highestCommit(correct) === index,
  votes: (_, faulty, correct) => mostVotes(faulty) === 2 && mostVotes(correct) === 1,
};

async function expectEndingOf(bug: BugName): Promise<void> {
  const page = openDemonstration(bug);
  const first = watch(page, []);
  const atFirstPause = page.store.getState();
  // Nothing has gone wrong before the first pause, whose text tells what correct Raft would do.
  const before = page.run().at(page.branch().id, atFirstPause.moment.world.events - 1);
  expect(before.deviations.lines).toEqual([]);
  expect(shownHeadlineOf(atFirstPause, en).why).toMatch(/correct Raft|In Raft/);
  if (headlineKindOf(atFirstPause) === 'stop') page.advanceToNextStop();
  const second = watch(page, [], { startMs: first.playedMs });
  expect(first.playedMs).toBeLessThanOrEqual(MAX_MS_TO_WRONG_STEP);
  expect(second.playedMs).toBeLessThanOrEqual(MAX_MS_TO_HARM);
  expect(Math.max(first.standstillMs, second.standstillMs)).toBeLessThanOrEqual(3000);
  const state = page.store.getState();
  const { title, why = '' } = currentHeadline(state, en);
  expect([second.hasPaused, headlineKindOf(state)]).toEqual([true, 'broken']);

  const faulty = worldsOf(page);
  const { setUp, note, mistake, instead, next, harm, cause } = demonstrationWords.en.bugs[bug];
  const paused = shownHeadlineOf(atFirstPause, en);
  expect([paused.title, paused.why]).toEqual([mistake ?? paused.title, instead ?? paused.why]);
  expect(first.headlines.map((shown) => shown.why || undefined)).toEqual([note]);
  expect(first.headlines.map((shown) => shown.title)).toEqual([`Coming up: ${setUp}`]);
  expect(second.headlines.map((shown) => shown.title)).toEqual(next ? [`Coming up: ${next}`] : []);
  expect(title).toBe(harm ?? title);
  expect(first.playedMs).toBeGreaterThan(readingTimeMs(setUp, 'en'));
  expect(why).toContain(cause);
  // The red banner never stands above a plain "Safety holds".
  expect(state.moment.safety.violations.length > 0 || findSafetyWarning(state, en) !== null).toBe(
    true,
  );
  expect(findSafetyWarning({ ...state, moment: before }, en)).toBeNull();
  await openRerunWithoutBug(page, state.moment, 'correct');
  const { world, safety } = page.playhead().moment;
  expect([world.oddities.mistakes, safety.violations]).toEqual([{}, []]);
  const numbers =
    `${harm ? '' : title} ${why.slice(why.indexOf('With correct'))}`.match(/\d[\d,]*/g) ?? [];
  const check = HARM_CHECKS[BUG_REPROS[bug].breaks];
  const values = numbers.map((number) => Number(number.replaceAll(',', '')));
  expect(check?.(values, faulty, worldsOf(page)) ?? true, `${title} ${why}`).toBe(true);
}

describe('A bug’s demonstration soon pauses at the first wrong step and at the harm, and runs again without it', () => {
  it.each([
    ['a leader that ignores the term in replies', 'reply-term-ignored'],
    ['a follower that crashes', 'no-bounds-check'],
  ] as const)('for %s', async (_, bug) => {
    expect.hasAssertions();
    await expectEndingOf(bug);
  });

  it.each(Object.keys(BUG_EDITS) as BugName[])('for %s', { tags: 'slow' }, expectEndingOf);
});

it('A demonstration has no ending once the user has changed its run', () => {
  const page = openDemonstration('reply-term-ignored');
  page.seekBy(50);
  page.dispatch({ do: 'mistake', mistake: null, node: null });
  page.play();
  expect(watch(page, []).hasPaused).toBe(false);
});

it('A demonstration’s stops are not saved', () => {
  expect(toRunDocument(openDemonstration('vote-forgotten')).runDescription).toBeUndefined();
});

it('A program plays a demonstration past its first wrong step', () => {
  const page = openDemonstration('vote-forgotten');
  page.forPrograms.play();
  watch(page, []);
  expect(headlineKindOf(page.store.getState())).toBe('broken');
});

it.each([
  ['breaks safety', '⌊n / 2⌋', 'broken'],
  ['stalls the cluster', 'n', 'stop'],
])(
  'An edit that %s pauses at its first wrong step and at the harm',
  { tags: 'slow' },
  (_, majority, kind) => {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const question = { edits: { majority }, capabilities: [], nodes: [3] };
    const search = searchControllerFor(page);
    for (const result of searchForCounterexample(question)) {
      search.store.setState({ ...result, question, costs: null, state: 'done' });
      if ((result.broken ?? result.stall) !== null) break;
    }
    search.openCounterexample();
    const [wrongStep, harm] = [0, 100_000].map((startMs) => {
      page.play();
      const { hasPaused, playedMs, standstillMs } = watch(page, [], { startMs });
      expect([hasPaused, playedMs <= MAX_MS_TO_HARM, standstillMs <= 3000]).toEqual([
        true,
        true,
        true,
      ]);
      return page.store.getState();
    });
    expect(shownHeadlineOf(wrongStep!, en).why).toContain('With the original rules');
    expect([headlineKindOf(harm!), harm!.lastStop?.place]).toEqual([kind, 'end']);
  },
);
