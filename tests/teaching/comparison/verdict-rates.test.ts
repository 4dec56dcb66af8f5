// @module-tag slow
/* How often the trials give each verdict, in comparisons whose true answer is known. */
import { describe, expect, it } from 'vitest';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { SetupChange } from '../../../src/core/simulation/world.js';
import { judgeTrials } from '../../../src/teaching/comparison/trial-verdict.js';
import { compareOrThrow, playOwnRun, trialsOf } from '../../support/compared-runs.js';

type Fault = (leader: string, follower: string) => SimulationCommand;

const crash: Fault = (node) => ({ do: 'kill', node });
const cut: Fault = (from, to) => ({ do: 'cut', from, to, both: true });

const BY_ONE_MS: readonly SetupChange['settings'][] = [
  { heartbeatInterval: 101 },
  { heartbeatInterval: 99 },
  { electionTimeout: [151, 300] },
  { electionTimeout: [149, 300] },
  { electionTimeout: [150, 301] },
  { electionTimeout: [150, 299] },
  { latency: [11, 25] },
  { latency: [9, 25] },
  { latency: [10, 26] },
  { latency: [10, 24] },
];

/** Makes 100 comparisons, which differ in their seeds and in the time of the fault. Counts those with some verdicts. */
function countVerdicts(nodes: number, fault: Fault, changeFor: (i: number) => SetupChange) {
  const verdicts = Array.from({ length: 100 }, (_, seed) => {
    const own = playOwnRun({ seed, nodes }, (leader, [follower = '']) => [
      [600 + ((37 * seed) % 200), fault(leader, follower)],
    ]);
    return judgeTrials(trialsOf(compareOrThrow(own, changeFor(seed)))).kind;
  });
  return (...kinds: string[]): number => verdicts.filter((kind) => kinds.includes(kind)).length;
}

describe.each([3, 5])('Among %i servers, of 100 comparisons', { timeout: 300_000 }, (nodes) => {
  it('at most 2 give a verdict if a timing changes by 1 ms', () => {
    const count = countVerdicts(nodes, crash, (i) => ({
      settings: BY_ONE_MS[i % BY_ONE_MS.length]!,
    }));
    expect(count('unclear', 'same')).toBeGreaterThanOrEqual(98);
  });

  it('at least 95 call doubled timeouts worse, and none better', () => {
    const count = countVerdicts(nodes, crash, () => ({
      settings: { electionTimeout: [300, 600] },
    }));
    expect(count('worse')).toBeGreaterThanOrEqual(95);
    expect(count('better')).toBe(0);
  });

  it('at most 1 calls 10% loss better', () => {
    const count = countVerdicts(nodes, crash, () => ({ settings: { loss: 0.1 } }));
    expect(count('worse', 'unclear')).toBeGreaterThanOrEqual(99);
  });

  it('at least 95 call pre-vote better after a cut link of the leader', () => {
    const count = countVerdicts(nodes, cut, () => ({ capabilities: ['pre-vote'] }));
    expect(count('better')).toBeGreaterThanOrEqual(95);
  });
});
