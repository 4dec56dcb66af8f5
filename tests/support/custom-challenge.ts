import { parseScenario } from '../../src/formats/run-file.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';

/** A challenge from a file. Letting S2's election timer expire solves it. */
export function customChallenge(): ScenarioDocument {
  const read = parseScenario({
    raftarium: 2,
    title: 'A new leader',
    seed: 1,
    from: 260,
    challenge: { goal: 'Make S2 the leader.' },
    expect: [{ next: true, leader: 'S2' }],
  });
  if (!read.ok) throw new Error('The challenge is not valid.');
  return read.value;
}
