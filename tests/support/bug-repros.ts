import type { Moment } from '../../src/core/history/moment.js';
import { Run } from '../../src/core/history/run.js';
import { runSetupOfRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../src/teaching/bug-lab/repros.js';
import type { BugName } from '../../src/core/edits/bugs.js';
import type { SafetyViolation } from '../../src/core/safety/check-safety.js';

/** Plays the repro of a bug until a property breaks, or for this many ms if none does. */
export function playBugRepro(
  bug: BugName,
  maxMs = 600,
): { readonly run: Run; readonly moment: Moment; readonly violation: SafetyViolation | undefined } {
  const run = new Run(runSetupOfRepro(bug, BUG_REPROS[bug]));
  let moment = run.at(0, 0);
  while (moment.safety.violations.length === 0 && run.nextAt(0, moment) <= maxMs) {
    moment = run.next(0, moment);
  }
  return { run, moment, violation: moment.safety.violations[0] };
}

/** Throws if the bug breaks no property. */
export function playBugToViolation(bug: BugName) {
  const { run, moment, violation } = playBugRepro(bug);
  if (violation === undefined) throw new Error(`${bug} breaks nothing`);
  return { run, moment, violation };
}
