import { describe, expect, it } from 'vitest';
import { Run } from '../../../src/core/history/run.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import { createWorld, findLeader, type Origin } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { compareSetups } from '../../../src/teaching/comparison/compare-setups.js';
import type { SummarizedBranch } from '../../../src/teaching/comparison/run-pair.js';
import { changeForCure } from '../../../src/teaching/comparison/cure-change.js';
import { compareOrThrow, playOwnRun } from '../../support/compared-runs.js';

const WRITE = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
const LONG_TIMEOUTS = { settings: { electionTimeout: [1000, 2000] } } as const;
const PRE_VOTE = { capabilities: ['pre-vote'] } as const;

const tipOf = ({ run, branch }: SummarizedBranch) => run.branch(branch).tip;

const timesOf = (side: SummarizedBranch, kind: string) =>
  [...tipOf(side).feed].filter(({ fact }) => fact.kind === kind).map(({ at }) => at);

const crashLeader = (origin: Origin) =>
  playOwnRun(origin, (node) => [
    [700, { do: 'kill', node }],
    [1200, WRITE],
    [1300, { do: 'restart', node }],
  ]);

describe('a run that is repeated with another setup', () => {
  it('has the same gaps between its first leader and each action', () => {
    const compared = compareOrThrow(crashLeader({ seed: 1 }), LONG_TIMEOUTS);
    const gaps = [compared.without, compared.with].map((side) =>
      ['killed', 'restarted'].map(
        (kind) => timesOf(side, kind)[0]! - timesOf(side, 'became-leader')[0]!,
      ),
    );
    expect(gaps[1]).toEqual(gaps[0]);
    expect(compared.with.offset).toBeGreaterThan(800);
  });

  it('has the same first leader, even if another server would have won', () => {
    const change = { ...PRE_VOTE, settings: { latency: [30, 70] } } as const;
    const forced = Array.from({ length: 12 }, (_, seed) => {
      const compared = compareOrThrow(crashLeader({ seed, nodes: 5 }), change);
      expect(compared.with.summary.leaders[0]).toBe(compared.without.summary.leaders[0]);
      return timesOf(compared.with, 'timed-out-by-hand').length;
    });
    expect(new Set(forced)).toEqual(new Set([0, 1]));
  });

  it('has the same leader at the user’s first action after a script has replaced the first', () => {
    for (let seed = 0; seed < 6; seed++) {
      const first = findLeader(
        playOwnRun({ seed, nodes: 5 }, () => []).run.branch(0).tip.world,
      )!.id;
      const agenda = [{ at: 600, command: { do: 'kill', node: first } }] as const;
      const own = playOwnRun({ seed, nodes: 5, agenda }, () => [[1500, WRITE]]);
      const compared = compareOrThrow(own, PRE_VOTE);
      expect(compared.with.summary.leaders).toEqual(compared.without.summary.leaders);
      expect(compared.with.marks.map(({ command }) => command)).toEqual([WRITE]);
      const killed = [...tipOf(compared.with).feed].find(({ fact }) => fact.kind === 'killed');
      expect(killed?.fact).toMatchObject({ by: 'script' });
    }
  });

  it('lasts until the slower run has a new leader, and not much longer', () => {
    const own = playOwnRun({ seed: 1 }, (node) => [[700, { do: 'kill', node }]]);
    while (own.run.branch(0).tip.world.time < 30_000) own.run.next(0, own.run.branch(0).tip);
    const compared = compareOrThrow(own, LONG_TIMEOUTS);
    expect(compared.with.summary).toMatchObject({ wonElections: 1, isLeaderlessAtEnd: false });
    expect(compared.to).toBe(700 + 3 * 4200);
  });

  it('keeps the compared setting, and repeats the other changes of settings', () => {
    const own = playOwnRun({ seed: 1 }, () => [
      [700, { do: 'configure', settings: { loss: 0.3, heartbeatInterval: 50 } }],
      [800, { do: 'configure', settings: { loss: 0.2 } }],
    ]);
    const compared = compareOrThrow(own, { settings: { loss: 0.05 } });
    expect(tipOf(compared.with).world.settings).toMatchObject({
      loss: 0.05,
      heartbeatInterval: 50,
    });
    expect(compared.with.marks.map(({ note }) => note)).toEqual([null, { kind: 'left-out' }]);
  });

  it('changes only the current cluster', () => {
    const own = playOwnRun({ seed: 1 }, (node) => [
      [600, { do: 'kill', node }],
      [700, { do: 'cluster', nodes: 5, preset: 'figure-2' }],
      [1500, WRITE],
    ]);
    const compared = compareOrThrow(own, { ...PRE_VOTE, ...LONG_TIMEOUTS });
    expect(tipOf(compared.with).world).toMatchObject({ ...PRE_VOTE, ...LONG_TIMEOUTS });
    expect(compared.with.marks).toEqual([{ at: 1500, command: WRITE, note: null }]);
    expect(compared.with.summary.slowestAnswerMs).toBeGreaterThan(0);
  });

  it('marks an action that is impossible, or that hits a server in another role', () => {
    const own = playOwnRun({ seed: 1, capabilities: ['transfer'] }, (_, [to]) => [
      [700, { do: 'transfer', to: to! }],
      [1000, { do: 'kill', node: to! }],
    ]);
    const { marks } = compareOrThrow(own, { capabilities: [] }).with;
    expect(marks.map(({ note }) => note)).toMatchObject([
      { kind: 'impossible', reason: 'capability-off' },
      { kind: 'other-role', role: 'follower' },
    ]);
  });

  it('is refused only if a message that was chosen by hand has no counterpart', () => {
    const run = new Run({ seed: 1 });
    const { tip } = run.addAction(0, run.at(0, 0), {
      at: 0,
      command: { do: 'time-out', node: 'S1' },
    });
    const exchange = tip.world.exchanges.find(isInFlight)!.id;
    run.addAction(0, tip, { at: 0, command: { do: 'deliver', exchange } });
    expect(runGeneratorToEnd(compareSetups({ run, branch: 0 }, PRE_VOTE))).toBe('chosen-messages');
    expect(compareOrThrow({ run, branch: 0 }, LONG_TIMEOUTS).with.summary.leaders).toEqual(['S1']);
  });

  it('is refused at once if its script would play for days', () => {
    const run = new Run({ seed: 1, agenda: [{ at: 1e10, command: WRITE }] });
    expect(compareSetups({ run, branch: 0 }, PRE_VOTE).next().value).toBe('too-long');
  });

  it('is refused early if it would have more events than a run may have', { tags: 'slow' }, () => {
    const settings = { heartbeatInterval: 10_000, electionTimeout: [30_000, 60_000] } as const;
    const own = playOwnRun({ seed: 3, nodes: 9, settings }, () => [
      [100_000, WRITE],
      [12_000_000, WRITE],
    ]);
    const work = compareSetups(own, { settings: { heartbeatInterval: 10 } });
    let [steps, step] = [0, work.next()];
    for (; step.done !== true && steps < 200_000; steps++) step = work.next();
    expect(step.value).toBe('too-long');
  });
});

describe('a cure', () => {
  it.each([
    ['split-vote', { electionTimeout: [150, 150] }, [150, 300]],
    ['slow-network', { latency: [150, 200] }, [1200, 2400]],
    ['slow-network', { heartbeatInterval: 400 }, [1200, 2400]],
  ] as const)('for %s ends the cycle with %j', (cure, settings, electionTimeout) => {
    const own = playOwnRun({ seed: 1, settings }, () => []);
    while (own.run.branch(0).tip.world.time < 6000) own.run.next(0, own.run.branch(0).tip);
    const change = changeForCure(cure, own.run.branch(0).tip.world)!;
    expect(change).toEqual({ settings: { electionTimeout } });
    const { without, with: cured } = compareOrThrow(own, change);
    expect(cured.summary.isLeaderlessAtEnd).toBe(false);
    expect(cured.summary.elections).toBeLessThan(without.summary.elections / 3);
  });

  it('has no change for a tie if the timeouts are random already', () => {
    expect(changeForCure('split-vote', createWorld({ seed: 1 }))).toBeNull();
  });
});
