import { afterEach, describe, expect, it, vi } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../../src/app/diagrams/headline/headline-source.js';
import { openBugRepro } from '../../../src/app/features/panels/violations/open-bug-repro.js';
import { openRerunWithoutBug } from '../../../src/app/features/panels/violations/rerun-without-bug.js';
import {
  violationNoticeOf,
  withBugName,
} from '../../../src/app/features/panels/violations/violation-notice.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { findAllLeaders, type World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { findHeadlineFaults } from './headline-faults.js';
import { watch } from './watch.js';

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
  leaderless: (numbers, faulty, correct) =>
    String(numbers) ===
    String([faulty, correct].map((worlds) => leaderlessMs(worlds, faulty.at(-1)!.time))),
  stale: (_, faulty, correct) =>
    findAllLeaders(faulty.at(-1)!).length === 2 && findAllLeaders(correct.at(-1)!).length === 1,
  committed: ([index], faulty, correct) =>
    highestCommit(faulty) === 0 && highestCommit(correct) === index,
  votes: (_, faulty, correct) => mostVotes(faulty) === 2 && mostVotes(correct) === 1,
};

async function expectEndingOf(bug: BugName): Promise<void> {
  const page = openDemonstration(bug);
  page.tick(1, 0);
  const run = watch(page, [], { watchedMs: 180_000 });
  const state = page.store.getState();
  const [violation] = state.moment.safety.violations;
  const { title, why = '' } = currentHeadline(state, en);
  const text = violation
    ? violationNoticeOf(state, violation, en).text
    : withBugName(why, state, en);
  expect([run.hasPaused, headlineKindOf(state)]).toEqual([true, 'broken']);
  expect(text).toContain(en.bugNames[bug]);
  expect(findHeadlineFaults(run).filter((fault) => !fault.startsWith('false'))).toEqual([]);

  const faulty = worldsOf(page);
  await openRerunWithoutBug(page, state.moment, 'correct');
  const { world, safety } = page.playhead().moment;
  expect([world.oddities.mistakes, safety.violations]).toEqual([{}, []]);
  const numbers = `${title} ${why.slice(why.indexOf('With correct'))}`.match(/\d[\d,]*/g) ?? [];
  const check = HARM_CHECKS[BUG_REPROS[bug].breaks];
  const values = numbers.map((number) => Number(number.replaceAll(',', '')));
  expect(check?.(values, faulty, worldsOf(page)) ?? true, `${title} ${why}`).toBe(true);
}

describe('A bug’s demonstration pauses at the harm, names the bug, and runs again without it', () => {
  it('for a leader that ignores the term in replies', async () => {
    expect.hasAssertions();
    await expectEndingOf('reply-term-ignored');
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
