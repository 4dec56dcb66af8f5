import { expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';

it.each<[number, CapabilityName[], number]>([
  [5, [], 5],
  [4, ['joint-consensus'], 4],
  [5, ['joint-consensus'], 3],
  [1, ['learners'], 1],
  [4, ['learners'], 3],
  [5, ['learners'], 3],
])('A model of %i servers with %j starts with %i voters', (nodes, capabilities, voters) => {
  expect(createModelCluster(nodes, {}, capabilities).origin.members?.length ?? nodes).toBe(voters);
});
