import { describe, expect, it } from 'vitest';
import { createWorld as createProgramWorld } from '../../src/api/simulation.js';
import type { ValidationResult } from '../../src/core/history/validation.js';
import { advanceWorldToTime } from '../../src/core/simulation/advance-world.js';
import { createWorld } from '../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { parseScenario } from '../../src/formats/run-file.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../src/teaching/scenarios/scenario-document.js';

const RETRY = { do: 'request', command: 'ADD x 1', client: 'C1', sequence: 1 };

/** A request, its retry, ten other additions and a restart of S2. */
const COMMANDS = [
  ...[500, 600].map((at) => ({ at, ...RETRY })),
  ...Array.from({ length: 10 }, () => ({ at: 700, do: 'request', command: 'ADD x 1' })),
  { at: 1000, do: 'kill', node: 'S2' },
  { at: 1001, do: 'restart', node: 'S2' },
];

const fileWith = (raftarium: number, change: object, capabilities = ['sessions']): object => ({
  raftarium,
  seed: 1,
  cluster: { capabilities },
  agenda: [{ at: 0, ...change }, ...COMMANDS],
});

function open(read: ValidationResult<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const valuesOf = ({ run }: ScenarioDocument) =>
  advanceWorldToTime(createWorld(run.origin), 2000).servers.map(({ machine }) => machine.get('x'));

const DUPLICATE_EDIT = { do: 'edit', edits: { duplicate: 'false' } };

describe.each([
  DUPLICATE_EDIT,
  { do: 'edit', edits: { 'records-session': 'false' } },
  { do: 'mistake', mistake: 'sessions-of-the-leader', node: 'S2' },
])('a run with %j', { tags: 'slow' }, (change) => {
  const ofOthers = change.do === 'edit' ? '12' : '11';

  it.each([
    [2, '11'],
    [7, '11'],
    [8, '12'],
  ])('of version %i plays the same after it is saved again', async (version, ofS2) => {
    const first = open(parseScenario(fileWith(version, change)));
    const copies = [
      parseScenario(scenarioToJson(first)),
      await decodeRunLink((await encodeRunLink(first))!),
    ].map(open);
    for (const document of [first, ...copies])
      expect(valuesOf(document)).toEqual([ofOthers, ofS2, ofOthers]);
  });
});

it.each([
  [true, { do: 'edit', edits: { 'skips-no-op': 'false' } }, ['read-index']],
  [undefined, DUPLICATE_EDIT, ['no-op']],
  [undefined, { do: 'edit', edits: { vote: 'true' } }, ['sessions']],
])(
  'sets uneditedReplay to %s in a run of version 7 with %j and %j',
  (flag, change, capabilities) => {
    const { run } = open(parseScenario(fileWith(7, change, capabilities)));
    expect(run.origin.uneditedReplay).toBe(flag);
  },
);

it('gives programs the replay that follows the edits', () => {
  let world = createProgramWorld({ seed: 1, capabilities: ['sessions'] }).dispatch(DUPLICATE_EDIT);
  for (const { at, ...command } of COMMANDS)
    world = world.advance(at - world.time).dispatch(command);
  expect(world.advance(1000).servers.map(({ data }) => data['x'])).toEqual(['12', '12', '12']);
});
