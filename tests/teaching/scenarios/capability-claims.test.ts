import { describe, expect, it } from 'vitest';
import type { RunClaim } from '../../../src/teaching/scenarios/claim.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import type { ScenarioName } from '../../../src/teaching/scenarios/scenario-names.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';

describe('A claim about capabilities', () => {
  it.each<[ScenarioName, number, RunClaim, boolean]>([
    ['without-read-index', 579, { answered: 'GET x' }, false],
    ['without-read-index', 600, { answered: 'GET x', value: '1' }, true],
    ['without-read-index', 600, { answered: 'GET x', value: null }, false],
    ['without-read-index', 800, { answered: 'GET x', value: '1', on: ['S2'] }, false],
    // An error is no result.
    ['with-read-index', 800, { answered: 'GET x', on: ['S1'] }, false],
    ['with-snapshots', 450, { snapshot: [7, 12], on: 2 }, true],
    ['with-snapshots', 450, { snapshot: 12, on: ['S3'] }, false],
    ['with-snapshots', 650, { committed: 'SET x = 1', on: 3 }, true],
    ['with-snapshots', 421, { committed: 'SET x = 14' }, false],
    ['two-majorities', 70, { members: [], on: ['S4', 'S5'] }, true],
    ['two-majorities', 150, { members: ['S3', 'S2', 'S1'], on: ['S2'] }, true],
    ['two-majorities', 150, { members: ['S1', 'S4', 'S5'] }, false],
    ['remove-the-dead', 300, { members: [['S3', 'S2', 'S1'], ['S1']], on: ['S1'] }, true],
    ['remove-the-dead', 300, { members: [['S1'], ['S1', 'S2', 'S3']] }, false],
    ['remove-the-dead', 100, { members: [['S1', 'S2', 'S3'], ['S1']] }, false],
    ['two-majorities', 300, { changes: 2 }, true],
  ])('in %s at %i ms: %j is %s', (name, at, claim, holds) => {
    const { statuses } = playScenario(loadScenario(name), [{ at, ...claim }]);
    expect(statuses[0]?.is).toBe(holds ? 'met' : 'missed');
  });

  it.each([
    [{ answered: 'GET x', value: [] }, 'value'],
    [{ snapshot: -1 }, 'snapshot'],
    [{ members: ['S4'] }, 'members[0]'],
  ])('%j is rejected with the path of the wrong field', (claim, field) => {
    const read = parseScenario({ raftarium: 2, seed: 1, expect: [{ by: 1, ...claim }] });
    expect(read).toMatchObject({ problems: [{ path: `expect[0].${field}` }] });
  });
});

it.each([
  {
    expect: [
      { at: 1, stored: 'SET x = 1' },
      { at: 1, violation: 'log-matching' },
    ],
  },
  { expect: [{ never: 1, answered: 'GET x', value: null }] },
  { expect: [{ at: 1, members: ['S1'] }] },
  { expect: [{ at: 1, log: [1, 'ADD x 1'] }] },
  { expect: [{ at: 1, violation: 'fresh-reads' }] },
  { steps: [{ until: { snapshot: 1 } }] },
  { steps: [{ bet: true }] },
  { scenario: 'retry' },
  { scenario: 'without-no-op' },
])('A scenario with %j is saved with these fields', (fields) => {
  const read = parseScenario({ raftarium: 2, seed: 1, ...fields });
  expect(read.ok && scenarioToJson(read.value)).toMatchObject(fields);
});
