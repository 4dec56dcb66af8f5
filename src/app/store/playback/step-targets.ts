/*
 * Steps stop at the same events in both directions: at each notable one, and at each one after which nothing notable
 * happens for a long time.
 */
import { factPriority } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import { isAtDuplicatedMessage, type Moment } from '../../../core/history/moment.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { hasChangedCell, variableRowsOf } from '../../../teaching/explain/variable-table.js';
import { fillsTally } from '../../../teaching/marks/mark-event.js';
import { areWorldsEqualIgnoringTimers } from '../equal-ignoring-timers.js';
import type { BranchPast } from './mark-finder.js';

export interface SteppedBranch extends BranchPast {
  /** The times in ms that the run's file marks. */
  readonly markedTimes: readonly number[];
  /** True while the servers' variables are shown, so that each change of one needs a step. */
  readonly showsVariables: boolean;
}

/** A step skips at most this many ms, plus an election timeout. */
const MAX_SKIPPED_MS = 2000;

const maxSkippedMs = ({ world }: Moment) => MAX_SKIPPED_MS + world.settings.electionTimeout[1];

const isLateVote = (fact: Fact): boolean =>
  fact.kind === 'reply-ignored' && fact.reason === 'election-over';

/** Other late messages and lost ones have a headline too, but are too frequent. */
const isNotableFact = (fact: Fact): boolean =>
  fillsTally(fact) ||
  isLateVote(fact) ||
  (factPriority(fact) > 0 && !hasFactPurpose(fact, 'passes'));

/** A duplicated message counts, to show that nothing happens twice. */
export const isNotableEvent = (moment: Moment): boolean =>
  moment.world.event.facts.some(isNotableFact) ||
  moment.deviations.current !== null ||
  isAtDuplicatedMessage(moment) ||
  moment.safety.violations.at(-1)?.event === moment.world.events;

/** Most events only reset a timer, which is much quicker to see. */
const changesVariable = ({ world: before }: Moment, { world }: Moment): boolean =>
  !areWorldsEqualIgnoringTimers(before, world) &&
  variableRowsOf(before, world).some(hasChangedCell);

function isNotableOrMarked(before: Moment, moment: Moment, branch: SteppedBranch): boolean {
  const { time } = moment.world;
  return (
    isNotableEvent(moment) ||
    (time > before.world.time && branch.markedTimes.includes(time)) ||
    (branch.showsVariables && changesVariable(before, moment))
  );
}

/** The moment to which a step forward leads; the same one at the end of a run. */
export function findNextStep(from: Moment, branch: SteppedBranch): Moment {
  const next = branch.peek(from);
  return findNotableEvent(from, next.world.time + maxSkippedMs(next), branch) ?? next;
}

/** The first one after a moment, up to a time in ms. */
function findNotableEvent(from: Moment, until: number, branch: SteppedBranch): Moment | null {
  for (let before = from; ;) {
    const moment = branch.peek(before);
    if (moment === before || moment.world.time > until) return null;
    if (isNotableOrMarked(before, moment, branch)) return moment;
    before = moment;
  }
}

/** The last moment up to this one at which steps stop, or else the start. */
export function findLastStep(latest: Moment, branch: SteppedBranch): Moment {
  const reach = maxSkippedMs(latest);
  const notable = findNotableEvent(latest, latest.world.time + reach, branch);
  if (notable === null) return latest;
  // No step leads from before this time straight to the notable event.
  const earliest = notable.world.time - reach - 1;
  let step = earliest < 0 ? branch.first() : branch.atTime(earliest);
  for (let before = step; before.world.events < latest.world.events;) {
    const moment = branch.peek(before);
    if (isNotableOrMarked(before, moment, branch)) step = moment;
    before = moment;
  }
  return step;
}
