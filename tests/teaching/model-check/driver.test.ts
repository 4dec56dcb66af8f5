import { describe, expect, it } from 'vitest';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { toRunFileJson } from '../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import { Run } from '../../../src/core/history/run.js';
import {
  checkSafety,
  initialSafetyState,
  type SafetyProperty,
} from '../../../src/core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { createWorld, type Origin, type World } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  driveRandomly,
  type DriverOptions,
} from '../../../src/teaching/model-check/driver/drive-randomly.js';
import type { RunJudge } from '../../../src/core/simulation/script-recorder.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { shrinkDrivenRun } from '../../../src/teaching/model-check/driver/shrink-driven-run.js';
import { randomCluster } from '../../support/driven-runs.js';

function createSafetyJudge(first: World): RunJudge<SafetyProperty> {
  let safety = initialSafetyState(first);
  return (before, after) => {
    safety = checkSafety(safety, before, after);
    return safety.violations[0]?.property ?? null;
  };
}

const drive = (seed: number, options?: DriverOptions): DrivenRun =>
  driveRandomly(new DrivenRun(randomCluster(seed), () => () => null), seed, options);

const seedsUpTo = (length: number): number[] => Array.from({ length }, (_, i) => i + 1);

const commandsOf = ({ origin }: DrivenRun): string[] =>
  (origin.agenda ?? []).map(({ command }) => command.do);

/** Saves a run as a file, opens the file, and plays as many events as the run had. */
function playSavedFile({ origin, world: { events } }: DrivenRun): World {
  const file = parseScenario(toRunFileJson(new Run(origin).toData(), RUN_FILE_DEFAULTS.view));
  if (!file.ok) throw new Error(JSON.stringify(file));
  let world = createWorld(file.value.run.origin);
  while (world.events < events) world = advanceWorldOneEvent(world);
  return world;
}

const stateOf = ({ time, servers, exchanges, event }: World): string =>
  JSON.stringify([time, servers, servers.map(({ node }) => [...node.log]), exchanges, event.facts]);

function findViolation(bug: BugName): DrivenRun<SafetyProperty> {
  const start: Origin = { seed: 1, edits: BUG_EDITS[bug] };
  for (const seed of seedsUpTo(1000)) {
    const run = driveRandomly(new DrivenRun(start, createSafetyJudge), seed);
    if (run.finding !== null) return run;
  }
  throw new Error(`no run shows the bug ${bug}`);
}

describe('the random driver', () => {
  it('makes the same moves for the same seed', () => {
    expect(drive(20).origin).toEqual(drive(20).origin);
  });

  it('produces runs that play identically from a saved file', { tags: 'slow' }, () => {
    for (const run of seedsUpTo(260).map((seed) => drive(seed)))
      expect(JSON.parse(stateOf(playSavedFile(run)))).toEqual(JSON.parse(stateOf(run.world)));
  });

  it(
    'uses every kind of command, and leaves the clock still in most runs',
    { tags: 'slow' },
    () => {
      const runs = seedsUpTo(100).map((seed) => drive(seed));
      const kinds =
        'beat compact cut delay deliver drop duplicate freeze heal-all kill partition reconfigure request restart send thaw time-out transfer';
      expect(new Set(runs.flatMap(commandsOf))).toEqual(new Set(kinds.split(' ')));
      expect(runs.filter(({ world }) => world.time === 0).length).toBeGreaterThan(60);
    },
  );

  it('fires no election timer when it is asked not to', () => {
    const runs = seedsUpTo(10).map((seed) => drive(seed, { forcesElections: false }));
    expect(runs.flatMap(commandsOf)).not.toContain('time-out');
  });
});

describe('shrinking a driven run', { tags: 'slow' }, () => {
  it.each([
    ['half-is-majority', 12],
    ['no-up-to-date-check', 16],
    ['commits-own-tail', 30],
    ['commits-old-terms', 40],
  ] as const)('shows the bug %s in at most %i steps', (bug, maxSteps) => {
    const found = findViolation(bug);
    const shrunk = runGeneratorToEnd(
      shrinkDrivenRun(found, ({ finding }) => finding === found.finding),
    );
    expect(shrunk.finding).toBe(found.finding);
    expect(shrunk.steps.length).toBeLessThanOrEqual(Math.min(maxSteps, found.steps.length));
    expect(JSON.parse(stateOf(playSavedFile(shrunk)))).toEqual(JSON.parse(stateOf(shrunk.world)));
  });
});
