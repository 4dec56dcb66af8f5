// @module-tag slow
/* Checks what folds hide, and what the page says about them, from the servers' states and messages. No fact is read. */
import { pairs } from 'd3';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { voteRowsOf } from '../../src/app/diagrams/log/vote-rows.js';
import { foldsOf } from '../../src/app/store/playback/folds.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { advanceWorldToTime } from '../../src/core/simulation/advance-world.js';
import type { World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import { arbitraryFaultyOrigin } from '../support/random-runs.js';
import { runCount } from '../support/sample-size.js';
import {
  arbitraryTalk,
  giveTalk,
  partitionTalk,
  README_TALK,
  stepThrough,
  type Talk,
} from '../support/talks.js';

const RUNS = runCount(10, 40);
const { quiet } = en.headline;
const { list } = en.facts.grammar;

/** Runs a check on two known talks and on random ones. The check returns how many cases it has seen. */
async function checkTalks(check: (page: Raftarium) => number): Promise<number> {
  const talks = fc.oneof(
    arbitraryTalk,
    arbitraryFaultyOrigin.map((origin): Talk => ({ origin, actions: [] })),
  );
  let cases = 0;
  const property = fc.property(talks, fc.constantFrom(300, 3000), (talk, waitMs) => {
    cases += check(giveTalk(talk, waitMs));
  });
  await fc.assert(property, {
    numRuns: RUNS + 2,
    examples: [
      [README_TALK, 3000],
      [partitionTalk('S4', 'S5'), 3000],
    ],
  });
  return cases;
}

/** The worlds before and after each event that comes after the time `from`, up to the time `to`. */
function eventsBetween(page: Raftarium, from: number, to: number): (readonly [World, World])[] {
  const events = [];
  const run = page.run();
  const end = Math.min(to, page.branch().tip.world.time);
  for (let moment = run.atTime(0, from); run.nextAt(0, moment) <= end;) {
    const before = moment.world;
    moment = run.peek(0, moment);
    events.push([before, moment.world] as const);
  }
  return events;
}

const lastingStateOf = ({ servers, cuts, exchanges }: World) =>
  JSON.stringify([
    cuts,
    exchanges.filter(({ from, abandoned }) => from === 'client' && !abandoned).map(({ id }) => id),
    servers.map(({ status, node }) => [
      status,
      node.leadership?.matchIndex,
      node.log.start,
      node.log.length,
      node.commitIndex,
    ]),
  ]);

const termsOf = ({ servers }: World) => servers.map(({ node }) => node.currentTerm);

const newVotesOf = ([before, after]: readonly [World, World]) =>
  after.servers
    .map(({ node }) => node)
    .filter(({ currentTerm, votedFor }, i) => {
      const old = before.servers[i]?.node;
      return votedFor !== null && (votedFor !== old?.votedFor || currentTerm !== old.currentTerm);
    });

function isInMinority({ servers, cuts }: World, id: string): boolean {
  const reached = servers.filter(
    (other) =>
      other.status === 'up' &&
      !cuts.includes(`${id}>${other.id}`) &&
      !cuts.includes(`${other.id}>${id}`),
  );
  return 2 * reached.length <= servers.length;
}

it('A fold hides no action, answer or change of a leader or a log, and only the votes of a minority', async () => {
  const hidden = await checkTalks((page) => {
    const events = foldsOf(page.store.getState()).flatMap(({ newsAt, to }) =>
      eventsBetween(page, newsAt, to - 1),
    );
    const wrong = events.filter(
      ([before, after]) =>
        after.event.kind === 'command' ||
        lastingStateOf(before) !== lastingStateOf(after) ||
        newVotesOf([before, after]).some(
          ({ id, votedFor }) => votedFor !== id && !isInMinority(after, votedFor!),
        ),
    );
    expect(wrong.map(([, { event }]) => event)).toEqual([]);
    return events.length;
  });
  expect(hidden).toBeGreaterThan(500);
});

it('A long wait hides no change of a leader, a log or a vote, and overlaps no other fold', async () => {
  let waits = 0;
  const property = fc.property(arbitraryTalk, fc.constantFrom(700, 3000), (talk, waitMs) => {
    const settings = { ...talk.origin.settings, electionTimeout: [1000, 2000] } as const;
    const page = giveTalk({ ...talk, origin: { ...talk.origin, settings } }, waitMs);
    const folds = foldsOf(page.store.getState());
    expect(pairs(folds).filter(([a, b]) => a.to > b.from || a.from >= a.to)).toEqual([]);
    const events = folds
      .filter(({ isWait }) => isWait && ++waits)
      .flatMap(({ from, to }) => eventsBetween(page, from, to - 1));
    const wrong = events.filter(
      ([before, after]) =>
        after.event.kind === 'command' ||
        lastingStateOf(before) !== lastingStateOf(after) ||
        newVotesOf([before, after]).some(({ votedFor }) => !isInMinority(after, votedFor!)),
    );
    expect(wrong.map(([, { event }]) => event)).toEqual([]);
  });
  await fc.assert(property, { numRuns: RUNS });
  expect(waits).toBeGreaterThanOrEqual(RUNS);
});

it('The headline of a step across a fold says what happened there', async () => {
  const steps = await checkTalks((page) => {
    const headlines = stepThrough(page, () => {
      const state = page.store.getState();
      return (
        state.recap?.kind === 'fold' && {
          ...currentHeadline(state, en),
          ms: state.recap.skipped.ms,
          to: page.playhead().time,
        }
      );
    }).filter((one) => one !== false);
    for (const { title, why = '', ms, to } of headlines) {
      const events = eventsBetween(page, to - ms, to);
      const sent = events.flatMap(([before, after]) =>
        after.exchanges.filter(({ id }) => id >= before.nextExchangeId),
      );
      const sendersOf = (...paths: string[]) =>
        [
          ...new Set(sent.filter(({ path }) => paths.includes(path)).map(({ from }) => from)),
        ].toSorted();
      const starters = events
        .flatMap(newVotesOf)
        .filter(({ id, votedFor }) => id === votedFor)
        .map(({ id }) => id);
      const [leaders, askers] = [
        sendersOf('/append_entries', '/install_snapshot'),
        sendersOf('/pre_vote'),
      ];
      const expected = [
        starters.length > 0 &&
          quiet.elections(list([...new Set(starters)].toSorted()), starters.length),
        askers.length > 0 && quiet.preVotes(list(askers)),
        leaders.length > 0 && quiet.heartbeats(list(leaders)),
      ];
      expect(title).toBe(quiet.skipped(en.duration(ms)));
      expect(new Set(events.flat().map(lastingStateOf)).size).toBeLessThanOrEqual(1);
      expect(why.replace(quiet.atRest, '').trim()).toBe(expected.find(Boolean) ?? '');
    }
    return headlines.length;
  });
  expect(steps).toBeGreaterThan(5);
});

it('Nothing changes after the headline has said so', async () => {
  const promises = await checkTalks((page) => {
    page.stepOver(1);
    if (!currentHeadline(page.store.getState(), en).why?.includes(quiet.atRest)) return 0;
    const { world } = page.playhead().moment;
    const later = advanceWorldToTime(world, world.time + 30_000);
    expect([lastingStateOf(later), termsOf(later)]).toEqual([
      lastingStateOf(world),
      termsOf(world),
    ]);
    return 1;
  });
  expect(promises).toBeGreaterThan(1);
});

it('A row of Votes for several terms names their candidates, and none of the terms had a leader', async () => {
  const count = await checkTalks((page) => {
    const all = eventsBetween(page, 0, Infinity);
    const start = all.findLastIndex(
      ([, { event }]) => event.kind === 'command' && event.command.do === 'cluster',
    );
    const nodes = all
      .slice(start + 1)
      .flatMap(([, { servers }]) => servers.map(({ node }) => node));
    const rows = voteRowsOf(page.branch().tip.votes, true, () => false).filter(
      (row) => 'terms' in row,
    );
    for (const { from, to, terms, candidates } of rows) {
      const standing = nodes.filter(
        (node) => node.votedFor === node.id && from <= node.currentTerm && node.currentTerm <= to,
      );
      expect(standing.filter(({ leadership }) => leadership !== null)).toEqual([]);
      expect(new Set(standing.map(({ id }) => id))).toEqual(new Set(candidates));
      expect(new Set(standing.map(({ currentTerm }) => currentTerm)).size).toBe(terms);
    }
    return rows.length;
  });
  expect(count).toBeGreaterThan(0);
});
