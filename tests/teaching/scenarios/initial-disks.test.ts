import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/formats/run-file.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';

const settings = { electionTimeout: [5000, 5000], latency: [10, 10] };

/** The broken properties in a scenario, with their nodes. */
function violationsIn(scenario: object, until: number) {
  const read = parseScenario({ raftarium: 1, seed: 1, ...scenario });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { last } = playScenario(read.value, [], () => {}, until);
  return last.safety.violations.map(({ property, nodes, index }) => ({ property, nodes, index }));
}

const a = { term: 1, command: 'SET a = 1' };
const b = { term: 1, command: 'SET b = 2' };
const c = { term: 1, command: 'SET c = 3' };

/** S2 has lost its newest entry, S3 is down, and the nodes with the two shorter logs elect S2. */
const shorterLogs = (committed: number) => ({
  cluster: {
    settings,
    disks: [
      { currentTerm: 1, log: [a] },
      { currentTerm: 1, log: [a, b] },
      { currentTerm: 1, log: [a, b, c], committed },
    ],
  },
  agenda: [
    { at: 0, do: 'kill', node: 'S3' },
    { at: 10, do: 'time-out', node: 'S2' },
  ],
});

describe('An entry that is committed on an initial disk', () => {
  it('breaks Leader Completeness when the next leader lacks it (§5.4)', () => {
    expect(violationsIn(shorterLogs(3), 100)).toEqual([
      { property: 'leader-completeness', nodes: ['S3', 'S2'], index: 3 },
    ]);
  });

  it('counts as committed only up to the index in the file', () => {
    expect(violationsIn(shorterLogs(2), 100)).toEqual([]);
    expect(violationsIn(shorterLogs(0), 100)).toEqual([]);
  });
});

/** S1 is killed with an entry that only S2 has too, and S3 starts an election. */
const leaderLosingEntries = (loses: number) => ({
  cluster: { settings },
  agenda: [
    { at: 10, do: 'time-out', node: 'S1' },
    { at: 40, do: 'cut', from: 'S1', to: 'S3' },
    { at: 50, do: 'request', to: 'S1', command: 'SET x = 1' },
    { at: 80, do: 'kill', node: 'S1', loses },
    { at: 90, do: 'heal-all' },
    { at: 100, do: 'restart', node: 'S1' },
    { at: 120, do: 'time-out', node: 'S3' },
  ],
});

describe('A leader whose newest entry had not reached its disk', () => {
  it('breaks Leader Completeness by voting for a candidate without that committed entry', () => {
    expect(violationsIn(leaderLosingEntries(1), 200)).toEqual([
      { property: 'leader-completeness', nodes: ['S1', 'S3'], index: 1 },
    ]);
    expect(violationsIn(leaderLosingEntries(0), 200)).toEqual([]);
  });
});
