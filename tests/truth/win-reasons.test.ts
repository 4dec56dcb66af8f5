// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { Run } from '../../src/core/history/run.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { startsNewCluster, type Origin } from '../../src/core/simulation/world.js';
import { enCauses } from '../../src/i18n/en/causes.js';
import { formatWinReasons } from '../../src/i18n/format-win-reasons.js';
import { buildEventCausalChain } from '../../src/teaching/explain/causes/causal-chain.js';
import { CachedRun } from '../support/cached-run.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { createRandom, randomCapabilities, runsToViolation } from './runs.js';
import { winChecks, type WinWords } from './win-reasons.js';

const RUNS = runCount(12, 40);

interface CheckedSentence {
  readonly key: string;
  readonly text: string;
  readonly isTrue: boolean;
}

/** Returns the sentences for each won election of a run, with the result of their checks. */
function checkWins(run: Run): readonly (readonly CheckedSentence[])[] {
  const cached = new CachedRun(run);
  const all = cached.moments.map(({ world }) => world);
  return all.flatMap(({ event, events }) => {
    const win = event.facts.find((fact) => fact.kind === 'became-leader');
    if (win === undefined) return [];
    const past = all.slice(0, events + 1);
    const worlds = past.slice(Math.max(0, past.findLastIndex(startsNewCluster)));
    const checks = winChecks({ worlds, winner: win.node, term: win.term });
    const sentences: CheckedSentence[] = [];
    const recordingWords = new Proxy(enCauses.win, {
      get:
        (words, key: keyof WinWords) =>
        (...values: unknown[]) => {
          const text = Reflect.apply(words[key], null, values) as string;
          sentences.push({
            key,
            text,
            isTrue: Reflect.apply(checks[key], null, values) as boolean,
          });
          return text;
        },
    });
    const { winReasons = [] } = buildEventCausalChain(cached, 0, events, 'became-leader') ?? {};
    formatWinReasons(winReasons, win.node, { ...enCauses, win: recordingWords });
    return [sentences];
  });
}

function play(origin: Origin, untilMs: number): Run {
  const run = new Run(origin);
  while (run.nextAt(0, run.branch(0).tip) <= untilMs) run.next(0, run.branch(0).tip);
  return run;
}

/** A correct cluster with writes and faults that cause many elections. */
function runWithManyElections(seed: number): Run {
  const random = createRandom(seed);
  const { pick, chance, integerBelow } = random;
  const nodes = pick([2, 3, 3, 4, 5, 5]);
  const node = () => `S${1 + integerBelow(nodes)}`;
  const commands = (): readonly SimulationCommand[] => [
    { do: 'request', to: 'leader', command: 'SET x = 1' },
    { do: 'kill', node: 'leader' },
    { do: 'freeze', node: node() },
    { do: 'partition', groups: [[node()]] },
    { do: 'cut', from: node(), to: node(), both: chance(0.5) },
    { do: 'time-out', node: node() },
    { do: 'set-timer', node: node(), ms: pick([1, 40, 200, 60_000]) },
    { do: 'clock', node: node(), rate: pick([0.5, 1, 2]) },
    { do: pick(['meet', 'spread', 'heal-all'] as const) },
    ...Array.from({ length: 3 }, () => ({ do: pick(['restart', 'thaw'] as const), node: node() })),
  ];
  const agenda = Array.from({ length: 30 }, () => ({
    at: integerBelow(3000),
    command: pick(commands()),
  }));
  const capabilities = chance(0.4) ? randomCapabilities(random) : [];
  return play(
    { seed, nodes, capabilities, agenda, settings: { electionTimeout: [150, pick([180, 300])] } },
    3300,
  );
}

const at = (ms: number, command: SimulationCommand) => ({ at: ms, command });
const timeOut = (ms: number, node: string) => at(ms, { do: 'time-out', node });
const cutOff = (ms: number, node: string) => at(ms, { do: 'partition', groups: [[node]] });

describe('The reasons why a server won', () => {
  const sentences: (CheckedSentence & { readonly name: string })[] = [];

  const add = (name: string, run: Run) =>
    sentences.push(
      ...checkWins(run)
        .flat()
        .map((one) => ({ ...one, name })),
    );

  // The duration depends on `RUNS`, so there is no time limit.
  beforeAll(() => {
    for (const { name, run } of runsToViolation(SEED * 10_000, RUNS / 4)) add(name, run);
    for (let seed = SEED * 10_000; seed < SEED * 10_000 + RUNS; seed++)
      add(`elections, seed ${seed}`, runWithManyElections(seed));
    if (process.env['RUNS'] !== undefined)
      console.log(
        Object.keys(enCauses.win)
          .map((key) => `${key}: ${sentences.filter((one) => one.key === key).length}`)
          .join('\n'),
      );
  }, 0);

  it('are true in random runs', () => {
    expect(sentences).not.toEqual([]);
    expect(sentences.filter(({ isTrue }) => !isTrue)).toEqual([]);
  });

  it('are true when the winner never heard of the previous leader', () => {
    expect(
      checkWins(runWithManyElections(370_004))
        .flat()
        .filter(({ isTrue }) => !isTrue),
    ).toEqual([]);
  });

  /** S3 leads, and S1 misses a write. Then S3 crashes. */
  const S1_BEHIND = [
    cutOff(220, 'S1'),
    at(221, { do: 'request', to: 'S3', command: 'SET x = 1' }),
    at(270, { do: 'kill', node: 'S3' }),
    at(270, { do: 'heal-all' }),
  ];

  it.each<readonly [string, Omit<Origin, 'seed'>, readonly (keyof WinWords)[]]>([
    ['the shortest timeout', {}, ['timedOutFirst', 'shortestTimeout']],
    ['a single server', { nodes: 1 }, ['onlyVoter']],
    ['a forced timeout', { agenda: [timeOut(10, 'S1')] }, ['forced']],
    [
      'a transfer',
      { capabilities: ['transfer'], agenda: [at(300, { do: 'transfer', to: 'S1' })] },
      ['transfer'],
    ],
    [
      'a timer that started earlier',
      { agenda: [at(0, { do: 'kill', node: 'S3' }), at(120, { do: 'restart', node: 'S3' })] },
      ['timedOutFirst', 'earlierTimer', 'askedFirst'],
    ],
    [
      'a timer that was set',
      { agenda: [at(10, { do: 'set-timer', node: 'S1', ms: 20 })] },
      ['timedOutFirst'],
    ],
    ['timers that were arranged', { agenda: [at(10, { do: 'spread' })] }, ['timedOutFirst']],
    [
      'a rival that is cut off',
      { agenda: [cutOff(0, 'S3'), timeOut(200, 'S1')] },
      ['forced', 'rivalsWithoutMajority'],
    ],
    [
      'a slower rival',
      { agenda: [timeOut(10, 'S1'), timeOut(19, 'S2')] },
      ['forced', 'askedFirst'],
    ],
    [
      'a split vote',
      { agenda: ['S1', 'S2', 'S3'].map((id) => timeOut(10, id)) },
      ['termSplit', 'thenTimedOutFirst', 'shortestTimeout', 'askedFirst'],
    ],
    [
      'a candidate that crashed',
      { agenda: [timeOut(10, 'S1'), at(11, { do: 'kill', node: 'S1' }), timeOut(60, 'S2')] },
      ['termNotWon', 'forced'],
    ],
    [
      'an earlier candidate whose log was behind',
      { agenda: [...S1_BEHIND, timeOut(280, 'S1'), timeOut(340, 'S2')] },
      ['earlierRivalsBehind', 'forced'],
    ],
    [
      'a simultaneous candidate whose log was behind',
      {
        nodes: 5,
        disks: [
          { currentTerm: 1, votedFor: null, log: [] },
          ...Array.from({ length: 4 }, () => ({
            currentTerm: 1,
            votedFor: null,
            log: [{ term: 1, command: 'SET x = 1' }],
          })),
        ],
        agenda: [timeOut(10, 'S1'), timeOut(12, 'S2')],
      },
      ['forced', 'rivalsBehind'],
    ],
  ])('explain a win after %s', (_, origin, expected) => {
    const last = checkWins(play({ seed: 1, ...origin }, 600)).at(-1) ?? [];
    expect(last.map(({ key, isTrue }) => (isTrue ? key : `false: ${key}`))).toEqual(expected);
  });
});
