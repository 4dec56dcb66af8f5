import type { RunWithSavedView } from '../../../src/core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { driveRandomly } from '../../../src/teaching/model-check/driver/drive-randomly.js';
import type { RunJudge } from '../../../src/core/simulation/script-recorder.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { shrinkDrivenRun } from '../../../src/teaching/model-check/driver/shrink-driven-run.js';
import { InvariantChecker } from '../invariant-checker.js';
import { ClientOracle } from './client-oracle.js';
import { findStallByHand } from './progress-by-hand.js';

/** What a run by hand may show without failing (tests/README.md). */
export type ByHandLimit = 'broken-lease';

export interface ByHandResult {
  /** What went wrong, or null. */
  readonly problem: string | null;
  readonly events: number;
  /** The number of successful replies to clients. */
  readonly replies: number;
  readonly limits: ReadonlySet<ByHandLimit>;
  /** Returns the shortest run found that has a problem of the same kind. */
  shrink(): RunWithSavedView;
}

/** Drives a cluster at random with the origin's seed, checks every event, and then checks that it can recover by hand. */
export function checkByHand(origin: Origin): ByHandResult {
  const clients = new ClientOracle();
  const limits = new Set<ByHandLimit>();
  // A forced election timer excuses a stale lease read, so half of the runs with leases do without one.
  const forcesElections = !origin.capabilities?.includes('lease-reads') || origin.seed % 4 < 2;
  const run = new DrivenRun<string>(origin, () => createOracle(clients));
  const { steps } = driveRandomly(run, origin.seed, { forcesElections });
  const problem = finishRun(run);
  if (clients.excusedLeaseReads > 0) limits.add('broken-lease');

  function shrink(): RunWithSavedView {
    const failing = new DrivenRun(origin, () => createOracle()).replay(steps);
    const shortest = runGeneratorToEnd(
      shrinkDrivenRun(failing, (shorter) => kindOf(finishRun(shorter)) === kindOf(problem)),
    );
    finishRun(shortest);
    return toDocument(shortest);
  }
  return { problem, events: run.world.events, replies: clients.replies, limits, shrink };
}

/** Returns a judge that shares no code with `src/core/safety`. */
function createOracle(clients = new ClientOracle()): RunJudge<string> {
  const invariants = new InvariantChecker();
  return (before: World, after: World) => {
    const panic = after.event.facts.find((fact) => fact.kind === 'panicked');
    if (panic !== undefined) return `crash: ${panic.message}`;
    try {
      clients.checkEvent(before, after);
      invariants.checkEvent(before, after);
      return null;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  };
}

/** Adds the check of progress to a run, and returns the run's first problem. */
function finishRun(run: DrivenRun<string>): string | null {
  const stall = run.finding ?? findStallByHand(run);
  return run.finding ?? stall;
}

/** Leaves out a problem's details, which change as a run shrinks. */
const kindOf = (problem: string | null): string | undefined => problem?.replaceAll(/:.*|\d+/g, '');

function toDocument({ origin, world: { events, time } }: DrivenRun): RunWithSavedView {
  return {
    run: { origin, branches: [{ ...RUN_FILE_DEFAULTS.branch, events }] },
    view: { ...RUN_FILE_DEFAULTS.view, events, time },
  };
}
