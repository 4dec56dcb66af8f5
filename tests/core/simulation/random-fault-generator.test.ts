import { describe, expect, it } from 'vitest';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { TestRun } from '../../support/test-run.js';

/** The random faults of a run with their times. */
function faultsIn(
  run: TestRun,
  until: number,
): readonly (SimulationCommand & { readonly at: number })[] {
  const faults: (SimulationCommand & { readonly at: number })[] = [];
  run.until(({ world: { event, time } }) => {
    if (event.kind === 'command' && event.by === 'weather') {
      faults.push({ ...event.command, at: time });
    }
    return time >= until;
  }, Infinity);
  return faults;
}

function withRandomFaults(seed: number, strength: number, nodes = 5): TestRun {
  const run = new TestRun({ seed, nodes });
  run.do({ do: 'weather', strength });
  return run;
}

describe('the random fault generator', () => {
  it('depends only on the seed', () => {
    const [one, again, other] = [1, 1, 2].map((seed) =>
      faultsIn(withRandomFaults(seed, 0.5), 3000),
    );
    expect(one).toEqual(again);
    expect(one).not.toEqual(other);
    expect(one!.length).toBeGreaterThan(20);
  });

  it('reports its strength and who set it', () => {
    const run = new TestRun({ seed: 1 });
    expect(run.do({ do: 'weather', strength: 0.3 })).toMatchObject([
      { kind: 'weather-set', by: 'you', strength: 0.3 },
    ]);
  });

  it('causes faults at a rate proportional to its strength', { tags: 'slow' }, () => {
    const counts = [0.1, 0.3, 1].map(
      (strength) => faultsIn(withRandomFaults(3, strength), 10_000).length,
    );
    const [low = 0, medium = 0, high = 0] = counts;
    // At full strength, there are 20 ms between faults on average.
    expect(Math.abs(high - 500)).toBeLessThan(100);
    expect(Math.abs(medium - 150)).toBeLessThan(50);
    expect(Math.abs(low - 50)).toBeLessThan(25);
  });

  it(
    'causes every fault that Raft must survive, but no lost disks or bugs',
    { tags: 'slow' },
    () => {
      const kinds = new Set(faultsIn(withRandomFaults(1, 1), 20_000).map((fault) => fault.do));
      expect([...kinds].toSorted()).toEqual([
        'cut',
        'delay',
        'drop',
        'duplicate',
        'freeze',
        'heal',
        'kill',
        'restart',
        'thaw',
      ]);
    },
  );

  it('keeps a majority of the processes running', { tags: 'slow' }, () => {
    const run = withRandomFaults(4, 1);
    run.until(({ world: { servers, time } }) => {
      expect(servers.filter(({ status }) => status === 'up').length).toBeGreaterThanOrEqual(3);
      return time > 10_000;
    }, 11_000);
  });

  it('never issues a command that is refused', () => {
    for (const nodes of [1, 2, 3, 5]) {
      const run = withRandomFaults(5, 1, nodes).pass(5000);
      expect(run.factsOfKind('command-refused')).toEqual([]);
    }
  });

  it('names itself as the source of its faults', () => {
    const run = withRandomFaults(1, 1).pass(5000);
    const [killed] = run.factsOfKind('killed');
    expect(killed).toMatchObject({ by: 'weather' });
  });

  it('restarts all nodes, heals all links and stops at strength 0', () => {
    const run = withRandomFaults(6, 1);
    run.until(
      ({ world: { servers, cuts } }) =>
        cuts.length > 0 && ['down', 'paused'].every((s) => servers.some((one) => one.status === s)),
      60_000,
    );
    const facts = run.do({ do: 'weather', strength: 0 });
    expect(facts.map(({ kind }) => kind)).toEqual([
      'weather-set',
      ...facts.slice(1, -1).map(({ kind }) => kind),
      'network-healed',
    ]);
    expect(facts.some(({ kind }) => kind === 'restarted')).toBe(true);
    expect(facts.some(({ kind }) => kind === 'thawed')).toBe(true);
    expect(run.world).toMatchObject({ weather: null, cuts: [] });
    for (const { status } of run.world.servers) expect(status).toBe('up');
    expect(faultsIn(run, run.world.time + 5000)).toEqual([]);
  });

  it('does not cancel the script', () => {
    const run = new TestRun({
      seed: 1,
      agenda: [
        { at: 10, command: { do: 'weather', strength: 1 } },
        { at: 500, command: { do: 'kill', node: 'S1' } },
      ],
    });
    run.pass(600);
    expect(run.factsOfKind('killed').some(({ by }) => by === 'script')).toBe(true);
  });
});
