import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { lines, type Edits } from '../../../src/core/edits/lines.js';
import { act, begin } from '../../../src/core/history/moment.js';
import { readDocument, toDocument } from '../../../src/core/history/run-file.js';
import { usual } from '../../../src/core/history/run-schema.js';
import { originOf } from '../../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../../src/teaching/bug-lab/repros.js';
import { areCompatible, CAPABILITIES, complete } from '../../../src/core/raft/capabilities.js';
import { LEADER, type Timed } from '../../../src/core/simulation/command.js';
import { lived, troubled } from '../../support/random-runs.js';

/** Every line of Figure 2, interpreted instead of built in. */
const interpreted = Object.fromEntries(
  Object.entries(lines).map(([name, { text }]) => [name, text]),
) as Edits;

/** Reads and transfers, so that the lines about them are used. */
const beyondFigure2 = [500, 900, 1300, 1700].flatMap((at): readonly Timed[] => [
  { at, command: { do: 'request', to: LEADER, command: 'GET x' } },
  { at, command: { do: 'transfer', to: 'S2' } },
  { at: at + 1, command: { do: 'request', to: LEADER, command: 'GET x' } },
]);

it('gives the same run with interpreted lines as with built-in rules, for any capabilities', () => {
  fc.assert(
    fc.property(troubled, fc.subarray([...CAPABILITIES]), (troubles, names) => {
      const agenda = [...(troubles.agenda ?? []), ...beyondFigure2];
      const origin = {
        ...troubles,
        agenda,
        capabilities: complete(areCompatible(names) ? names : names.slice(0, -1)),
      };
      const [plain, edited] = [origin, { ...origin, edits: interpreted }].map((one) => {
        const { world, feed } = lived(one, 1500).branch(0).tip;
        return JSON.stringify([world.servers, world.exchanges, [...feed]]);
      });
      expect(edited === plain).toBe(true);
    }),
    { numRuns: 12 },
  );
});

it.each(Object.entries(runs))(
  'gives the same run with interpreted lines in the repro of %s',
  (_, run) => {
    const origin = originOf(null, run);
    const [plain, edited] = [origin, { ...origin, edits: interpreted }].map((one) => {
      const { world, feed } = lived(one, 700).branch(0).tip;
      return JSON.stringify([world.servers, [...feed]]);
    });
    expect(edited === plain).toBe(true);
  },
);

it('terminates when an edited line makes matchIndex infinite', () => {
  const edits = { 'match-index': '1 / 0', commit: 'false' };
  expect(lived({ seed: 1, edits }, 400).branch(0).tip.world.time).toBeGreaterThan(300);
});

const edit = (edits: Edits) => ({ at: 0, command: { do: 'edit', edits } }) as const;

it('applies valid edits from the edit command on, and keeps them in a new cluster', () => {
  let moment = act(begin({ seed: 1 }), edit({ vote: 'true' }));
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = act(moment, { at: 0, command: { do: 'cluster', nodes: 5, preset: 'figure-2' } });
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = act(moment, edit({ vote: 'yes' }));
  expect(moment.world.event.facts).toMatchObject([{ reason: 'unreadable-line' }]);
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = act(moment, edit({}));
  expect(moment.world.edits).toEqual({});
});

const file = (edits: unknown) => ({ raftarium: 2, seed: 1, edits });

it('saves edited lines with the run, in the paper’s notation', () => {
  const read = readDocument(file({ majority: 'floor(n/2)', vote: lines.vote.text }));
  if (!read.ok) throw new Error('not read');
  const { run } = read.value;
  expect(run.origin.edits).toEqual({ majority: '⌊n / 2⌋' });
  expect(toDocument(run, usual.view)).toMatchObject(file({ majority: '⌊n / 2⌋' }));
});

it.each([
  [{ majorty: 'n' }, { kind: 'unknown', path: 'edits.majorty', nearest: 'majority' }],
  [{ majority: 'm' }, { kind: 'line', path: 'edits.majority' }],
  [{ majority: 3 }, { kind: 'wrong', path: 'edits.majority', expected: 'text' }],
  [['n'], { kind: 'wrong', path: 'edits', expected: 'object' }],
  [{ constructor: 'n' }, { kind: 'unknown', path: 'edits.constructor' }],
])('rejects a run file with the invalid edits %j', (edits, problem) => {
  expect(readDocument(file(edits))).toMatchObject({ ok: false, problems: [problem] });
});
