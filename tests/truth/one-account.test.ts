// @module-tag slow
/*
 * Compares the headline, Story, Votes and Space-time with the test's own account of random runs.
 * `RUNS=200 SEED=2` plays other runs, and prints the counts. `RUN=20017` plays only that run, and prints its Story.
 */
import { describe, expect, it } from 'vitest';
import { createRaftarium } from '../../src/app/store/store.js';
import { findAllLeaders, type World } from '../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';
import { crash, heal, isolate, restart, timeOut, write, type Move } from '../support/short-runs.js';
import { Account } from './one-account/account.js';
import { CHECKS, judge, type Verdict } from './one-account/contradictions.js';
import { readViews } from './one-account/views.js';
import { createRandom } from './runs.js';

const RUNS = Number(process.env['RUNS'] ?? 30);
const ONLY_RUN = process.env['RUN'];
const ACTIONS = 9;
const EXAMPLES_PER_KIND = 8;

function* randomMoves(seed: number, currentWorld: () => World): Generator<Move> {
  const { pick, integerBelow } = createRandom(seed);
  yield 400;
  for (let number = 1; number <= ACTIONS; number++) {
    const { servers, cuts } = currentWorld();
    const leaders = findAllLeaders(currentWorld()).map(({ id }) => id);
    const ids = servers.map(({ id }) => id);
    const up = servers.filter(({ status }) => status === 'up').map(({ id }) => id);
    const down = ids.filter((id) => !up.includes(id));
    const target = pick([...up, ...leaders]);
    const others = ids.filter((id) => id !== target);
    const follower = pick(up.filter((id) => !leaders.includes(id)));
    const rival = pick(up.filter((id) => !leaders.includes(id) && id !== follower));
    const hasCandidate = servers.some(({ node }) => node.candidacy !== null);
    const choices: readonly (readonly [isPossible: unknown, weight: number, ...Move[]])[] = [
      [leaders.length, 5, ...leaders.map((id, i) => write(10 * number + i, id))],
      [up.length > 1, 2, crash(target)],
      [down.length, 3, restart(pick(down))],
      [follower, 1, timeOut(follower)],
      [rival, 3, timeOut(follower), integerBelow(10), timeOut(rival)],
      [true, 1, { do: 'cut', from: target, to: pick(others) }],
      [true, 2, ...others.map((from): Move => ({ do: 'cut', from, to: target }))],
      [true, 1, ...others.map((to): Move => ({ do: 'cut', from: target, to }))],
      [true, 1, isolate(target)],
      [true, 1, isolate(target, pick(others))],
      [true, 2, { do: 'partition', groups: [[target], [pick(others)]] }],
      [cuts.length, hasCandidate ? 8 : 2, heal],
    ];
    yield* pick(
      choices.flatMap(([isPossible, weight, ...moves]) =>
        Array.from({ length: isPossible ? weight : 0 }, () => moves),
      ),
    );
    yield 1 + integerBelow(pick([40, 300, 700]));
  }
  yield 400;
}

function judgeRun(
  seed: number,
  nodes: number,
  moves?: readonly Move[],
): readonly (Verdict & { readonly line: string })[] {
  const page = createRaftarium(
    { seed, nodes },
    { ...returningVisitorPreferences, skipQuiet: true },
  );
  const currentWorld = (): World => page.playhead().moment.world;
  const moments = [page.playhead().moment];
  const played: Move[] = [];
  for (const move of moves ?? randomMoves(seed, currentWorld)) {
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
    played.push(move);
  }
  while (moments.length <= currentWorld().events)
    moments.push(page.run().next(page.branch().id, moments.at(-1)!));
  const account = new Account(moments.map(({ world }) => world));
  const statements = readViews(page, moments);
  if (ONLY_RUN === String(seed)) {
    const story = statements
      .filter(({ view }) => view === 'Story')
      .map(({ event, text }) => `${account.worlds[event]!.time} ms: ${text}`);
    console.info([JSON.stringify({ seed, nodes, played }), ...story].join('\n'));
  }
  return judge(statements, account).map((one) => {
    const place = one.term === undefined ? one.view : `${one.view}, term ${one.term}`;
    const { time } = account.worlds[one.event]!;
    return { ...one, line: `${one.kind}: run ${seed}, ${time} ms, ${place}: ${one.text}` };
  });
}

const contradictionsIn = (verdicts: ReturnType<typeof judgeRun>): readonly string[] => [
  ...new Set(verdicts.filter(({ holds }) => !holds).map(({ line }) => line)),
];

describe('The views agree with the run and with each other', () => {
  it.each<[string, number, number, readonly Move[]]>([
    ['a heal lets a candidate win', 1, 3, [600, isolate('S2'), 300, heal, 600]],
    [
      'a heal follows terms without a majority',
      1,
      3,
      [600, isolate('S2'), 500, crash('S3'), 600, heal, 600],
    ],
    [
      'a repeated election has a rival',
      478,
      5,
      [
        600,
        isolate('S4', 'S5'),
        300,
        write(4, 'S5'),
        20,
        isolate('S3', 'S2'),
        20,
        isolate('S3'),
        20,
        write(9),
        700,
      ],
    ],
  ])('when %s', (_, seed, nodes, moves) => {
    expect(contradictionsIn(judgeRun(seed, nodes, moves))).toEqual([]);
  });

  it('when an action follows a late win within a millisecond', () => {
    expect(contradictionsIn(judgeRun(30_020, 3))).toEqual([]);
  });

  it('in random runs of three and five servers', { timeout: 30_000 + RUNS * 5000 }, () => {
    const seeds = ONLY_RUN
      ? [Number(ONLY_RUN)]
      : Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i);
    const verdicts = seeds.flatMap((seed) => judgeRun(seed, seed % 2 === 0 ? 3 : 5));
    const kinds = Object.keys(CHECKS).map((kind) => {
      const checked = verdicts.filter((one) => one.kind === kind);
      return { kind, checked: checked.length, found: contradictionsIn(checked) };
    });
    if (process.env['RUNS'])
      console.info(
        kinds
          .map(({ kind, checked, found }) => `${kind}: ${found.length} of ${checked}`)
          .join('\n'),
      );
    expect(kinds.flatMap(({ found }) => found.slice(0, EXAMPLES_PER_KIND))).toEqual([]);
    // A reworded sentence must not switch its check off.
    expect(kinds.filter(({ checked }) => checked === 0 && seeds.length >= 30)).toEqual([]);
  });
});
