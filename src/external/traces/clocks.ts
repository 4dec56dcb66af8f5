import { apartBy, onClock } from './merge-files.js';
import type { Step } from './trace.js';

/** Lines written at the same time can be out of order by this many ms. */
const AT_ONCE = 100;

/** Times from this value on are dates, in ms since 1970. */
const DATED = 1e11;

/**
 * The steps of one file, split into lists in which time never goes backwards. If dates go backwards, the file contains
 * the logs of several servers one after the other.
 */
export function streamsIn(steps: readonly Step[]): readonly (readonly Step[])[] {
  const runsBack = steps.some((step, i) => i > 0 && (steps[i - 1] as Step).at - step.at > AT_ONCE);
  if (!runsBack) return [steps];
  if ((steps[0] as Step).at < DATED) return [onOneClock(steps)];
  const servers = new Set(steps.map(({ node }) => node));
  return [...servers].map((server) => steps.filter(({ node }) => node === server));
}

/**
 * Some programs count time from the start of each process. The order of the lines then shows the difference between two
 * clocks: the shortest gap from one process to the other is assumed to be the same in both directions.
 */
function onOneClock(steps: readonly Step[]): readonly Step[] {
  const ahead = aheadOf(turnsIn(steps));
  let latest = -Infinity;
  return steps.map((step) => {
    const ms = ahead.get(processOf(step)) ?? 0;
    latest = Math.max(latest, step.at + ms);
    return onClock(step, latest, ms);
  });
}

const processOf = ({ node, life }: Step) => `${node} ${life}`;

/** For each pair of processes, the shortest time between two consecutive lines, by their two clocks. */
type Turns = ReadonlyMap<string, ReadonlyMap<string, number>>;

function turnsIn(steps: readonly Step[]): Turns {
  const turns = new Map<string, Map<string, number>>();
  let before: Step | undefined;
  for (const step of steps) {
    const name = processOf(step);
    if (!turns.has(name)) turns.set(name, new Map());
    if (before !== undefined && processOf(before) !== name) {
      const row = turns.get(processOf(before));
      row?.set(name, Math.min(row.get(name) ?? Infinity, step.at - before.at));
    }
    before = step;
  }
  return turns;
}

/** The correction in ms for each process, relative to the first. */
function aheadOf(turns: Turns): ReadonlyMap<string, number> {
  const ahead = new Map<string, number>();
  const queue = [...turns.keys()].slice(0, 1);
  for (const one of queue) {
    const known = ahead.get(one) ?? 0;
    ahead.set(one, known);
    for (const [other, row] of turns) {
      const apart = apartBy(turns.get(one)?.get(other), row.get(one));
      if (apart === undefined || ahead.has(other)) continue;
      ahead.set(other, known + apart);
      queue.push(other);
    }
  }
  return ahead;
}
