import type { Moment } from '../../src/core/history/moment.js';
import { Run } from '../../src/core/history/run.js';
import { originOf } from '../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../src/teaching/bug-lab/repros.js';
import type { MistakeName } from '../../src/core/edits/bugs.js';
import type { Violation } from '../../src/core/safety/safety.js';

/** Plays the repro of a bug until a property breaks, or for this many ms if none does. */
export function shown(
  mistake: MistakeName,
  most = 600,
): { readonly run: Run; readonly moment: Moment; readonly violation: Violation | undefined } {
  const run = new Run(originOf(mistake, runs[mistake]));
  let moment = run.at(0, 0);
  while (moment.safety.violations.length === 0 && run.nextAt(0, moment) <= most) {
    moment = run.next(0, moment);
  }
  return { run, moment, violation: moment.safety.violations[0] };
}

/** Throws if the bug breaks no property. */
export function broken(mistake: MistakeName) {
  const { run, moment, violation } = shown(mistake);
  if (violation === undefined) throw new Error(`${mistake} breaks nothing`);
  return { run, moment, violation };
}
