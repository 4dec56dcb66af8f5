import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { EDITABLE_LINES, type LineEdits } from '../../../src/core/edits/editable-lines.js';
import { momentAfterCommand, createFirstMoment } from '../../../src/core/history/moment.js';
import { RUN_FILE_VERSION, toRunFileJson } from '../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
} from '../../../src/core/raft/capabilities.js';
import { CURRENT_LEADER_ALIAS, type TimedCommand } from '../../../src/core/simulation/command.js';
import { playEvents, arbitraryFaultyOrigin } from '../../support/random-runs.js';

/** Every line of Figure 2, interpreted instead of built in. */
const ALL_LINES_INTERPRETED = Object.fromEntries(
  Object.entries(EDITABLE_LINES).map(([name, { text }]) => [name, text]),
) as LineEdits;

/** Reads and transfers, so that the lines about them are used. */
const readsAndTransfers = [500, 900, 1300, 1700].flatMap((at): readonly TimedCommand[] => [
  { at, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'GET x' } },
  { at, command: { do: 'transfer', to: 'S2' } },
  { at: at + 1, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'GET x' } },
]);

it(
  'gives the same run with interpreted lines as with built-in rules, for any capabilities',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(
        arbitraryFaultyOrigin,
        fc.subarray([...CAPABILITY_NAMES]),
        (faultyOrigin, names) => {
          const agenda = [...(faultyOrigin.agenda ?? []), ...readsAndTransfers];
          const origin = {
            ...faultyOrigin,
            agenda,
            capabilities: withRequiredCapabilities(
              areCapabilitiesCompatible(names) ? names : names.slice(0, -1),
            ),
          };
          const [plain, edited] = [origin, { ...origin, edits: ALL_LINES_INTERPRETED }].map(
            (variant) => {
              const { world, feed } = playEvents(variant, 1500).branch(0).tip;
              return JSON.stringify([world.servers, world.exchanges, [...feed]]);
            },
          );
          expect(edited === plain).toBe(true);
        },
      ),
      { numRuns: 12 },
    );
  },
);

it.each(Object.entries(BUG_REPROS))(
  'gives the same run with interpreted lines in the repro of %s',
  { tags: 'slow' },
  (_, run) => {
    const origin = runSetupOfRepro(null, run);
    const [plain, edited] = [origin, { ...origin, edits: ALL_LINES_INTERPRETED }].map((variant) => {
      const { world, feed } = playEvents(variant, 700).branch(0).tip;
      return JSON.stringify([world.servers, [...feed]]);
    });
    expect(edited === plain).toBe(true);
  },
);

it('terminates when an edited line makes matchIndex infinite', () => {
  const edits = { 'match-index': '1 / 0', commit: 'false' };
  expect(playEvents({ seed: 1, edits }, 400).branch(0).tip.world.time).toBeGreaterThan(300);
});

const editCommand = (edits: LineEdits) => ({ at: 0, command: { do: 'edit', edits } }) as const;

it('applies valid edits from the edit command on, and keeps them in a new cluster', () => {
  let moment = momentAfterCommand(createFirstMoment({ seed: 1 }), editCommand({ vote: 'true' }));
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = momentAfterCommand(moment, {
    at: 0,
    command: { do: 'cluster', nodes: 5, preset: 'figure-2' },
  });
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = momentAfterCommand(moment, editCommand({ vote: 'yes' }));
  expect(moment.world.event.facts).toMatchObject([{ reason: 'unreadable-line' }]);
  expect(moment.world.edits).toEqual({ vote: 'true' });
  moment = momentAfterCommand(moment, editCommand({}));
  expect(moment.world.edits).toEqual({});
});

const runFileWith = (edits: unknown) => ({ raftarium: RUN_FILE_VERSION, seed: 1, edits });

it('saves edited lines with the run, in the paper’s notation', () => {
  const read = parseScenario(
    runFileWith({ majority: 'floor(n/2)', vote: EDITABLE_LINES.vote.text }),
  );
  if (!read.ok) throw new Error('not read');
  const { run } = read.value;
  expect(run.origin.edits).toEqual({ majority: '⌊n / 2⌋' });
  expect(toRunFileJson(run, RUN_FILE_DEFAULTS.view)).toMatchObject(
    runFileWith({ majority: '⌊n / 2⌋' }),
  );
});

it.each([
  [{ majorty: 'n' }, { kind: 'unknown', path: 'edits.majorty', nearest: 'majority' }],
  [{ majority: 'm' }, { kind: 'line', path: 'edits.majority' }],
  [{ majority: 3 }, { kind: 'wrong', path: 'edits.majority', expected: 'text' }],
  [['n'], { kind: 'wrong', path: 'edits', expected: 'object' }],
  [{ constructor: 'n' }, { kind: 'unknown', path: 'edits.constructor' }],
])('rejects a run file with the invalid edits %j', (edits, problem) => {
  expect(parseScenario(runFileWith(edits))).toMatchObject({ ok: false, problems: [problem] });
});
