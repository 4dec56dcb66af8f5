import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { ledByS1 } from '../../support/led-cluster.js';
import { checkProgress } from '../../support/progress.js';
import { TestRun } from '../../support/test-run.js';

const members = ['S1', 'S2', 'S3'];
const all = [...members, 'S4'];

describe('a leadership transfer 5 ms after a membership change', { tags: 'slow' }, () => {
  it.each<[CapabilityName, string[], string[], string]>([
    ['single-server', members, members, 'S2'],
    ['single-server', members, all, 'S2'],
    ['single-server', all, ['S2', 'S3', 'S4'], 'S2'],
    ['joint-consensus', members, all, 'S2'],
    ['joint-consensus', members, ['S2', 'S3', 'S4'], 'S4'],
  ])('succeeds with %s, from %j to %j, and the change finishes', (capability, old, voters, to) => {
    for (let seed = 1; seed <= 100; seed++) {
      const run = new TestRun({
        seed,
        nodes: 4,
        members: old,
        capabilities: [capability, 'transfer'],
      });
      run.do({ do: 'time-out', node: 'S1' });
      run.pass(120).do({ do: 'reconfigure', voters });
      run.pass(5).do({ do: 'transfer', to });
      const [, next] = run.pass(300).factsOfKind('became-leader');
      expect(next, `seed ${seed}`).toMatchObject({ node: to, term: 2, byTransfer: true });
      expect(configurationOf(run.node(to)).voters).toEqual([voters]);
    }
  });
});

function afterChange(capability: CapabilityName, voters: readonly string[]): TestRun {
  const run = ledByS1({ nodes: 4, capabilities: [capability, 'transfer'] });
  run.do({ do: 'kill', node: 'S2' });
  run.do({ do: 'reconfigure', voters });
  run.do({ do: 'transfer', to: 'S2' });
  return run.pass(450);
}

describe('a leadership transfer to a crashed server', () => {
  it('delays a joint change only until the leader gives up', () => {
    const run = afterChange('joint-consensus', members);
    expect(run.factsOfKind('transfer-given-up')).toHaveLength(1);
    expect(configurationOf(run.node('S1')).voters).toEqual([members]);
  });

  it('keeps a removed leader only until it gives up', () => {
    const run = afterChange('single-server', ['S2', 'S3', 'S4']);
    const [givenUp] = run.factsOfKind('transfer-given-up');
    expect(givenUp?.stepsDown).toBe(true);
    expect(givenUp?.waited).toBeGreaterThanOrEqual(150);
    expect(run.factsOfKind('stepped-down')).toMatchObject([{ node: 'S1', at: givenUp?.at }]);
  });
});

it('a deposed leader reports the catch-up and the transfer that it abandons', () => {
  const run = ledByS1({
    nodes: 4,
    members,
    capabilities: ['learners', 'single-server', 'transfer'],
  });
  run.do({ do: 'reconfigure', voters: all });
  run.do({ do: 'transfer', to: 'S2' });
  run.do({ do: 'time-out', node: 'S3' });
  run.pass(15);
  expect(run.factsOfKind('transfer-given-up')).toMatchObject([{ to: 'S2', stepsDown: true }]);
  expect(run.factsOfKind('catch-up-failed')).toMatchObject([{ reason: 'stepped-down' }]);
});

function limitsWith(...capabilities: readonly CapabilityName[]) {
  const run = new TestRun({ seed: 1, capabilities: ['joint-consensus', ...capabilities] });
  run.pass(500).do({ do: 'reconfigure', voters: ['S2', 'S3'] });
  run.pass(45).do({ do: 'kill', node: 'S2' });
  run.do({ do: 'stream', to: 'leader', every: 10 });
  run.pass(150).do({ do: 'stream', to: 'leader', every: null });
  return checkProgress(run.pass(400), 0);
}

describe('a removal with a follower far behind', () => {
  it('stalls until the removed server is shut down', { tags: 'slow' }, () => {
    expect(limitsWith()).toEqual(['removed-server']);
  });

  it.each(['pre-vote', 'check-quorum'] as const)('finishes with %s', (capability) => {
    expect(limitsWith(capability)).toEqual([]);
  });
});
