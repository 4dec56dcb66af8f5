import { MAX_REORDERING_MS } from './log-line-times.js';
import { estimateClockOffset, withShiftedClocks } from './merge-files.js';
import type { TraceStep } from './trace.js';

/** Times from this value on are dates, in ms since 1970. */
const MIN_EPOCH_MS = 1e11;

/**
 * The steps of one file, split into lists in which time never goes backwards. If dates go backwards, the file contains
 * the logs of several servers one after the other.
 */
export function splitIntoOrderedStreams(
  steps: readonly TraceStep[],
): readonly (readonly TraceStep[])[] {
  const goesBackwards = steps.some(
    (step, i) => i > 0 && (steps[i - 1] as TraceStep).at - step.at > MAX_REORDERING_MS,
  );
  if (!goesBackwards) return [steps];
  if ((steps[0] as TraceStep).at < MIN_EPOCH_MS) return [alignProcessClocks(steps)];
  const servers = new Set(steps.map(({ node }) => node));
  return [...servers].map((server) => steps.filter(({ node }) => node === server));
}

/**
 * Aligns the clocks of programs that count time from the start of each process. The offsets are estimated from the
 * order of the lines, assuming that the shortest gap between two processes is the same in both directions.
 */
function alignProcessClocks(steps: readonly TraceStep[]): readonly TraceStep[] {
  const offsets = clockOffsets(minGapsBetweenProcesses(steps));
  return withShiftedClocks(steps, (step) => offsets.get(processKey(step)) ?? 0);
}

const processKey = ({ node, incarnation }: TraceStep) => `${node} ${incarnation}`;

/**
 * For each pair of processes A and B, the smallest difference in timestamps between a line of A and a directly
 * following line of B.
 */
type MinGaps = ReadonlyMap<string, ReadonlyMap<string, number>>;

function minGapsBetweenProcesses(steps: readonly TraceStep[]): MinGaps {
  const gaps = new Map<string, Map<string, number>>();
  let before: TraceStep | undefined;
  for (const step of steps) {
    const name = processKey(step);
    if (!gaps.has(name)) gaps.set(name, new Map());
    if (before !== undefined && processKey(before) !== name) {
      const row = gaps.get(processKey(before));
      row?.set(name, Math.min(row.get(name) ?? Infinity, step.at - before.at));
    }
    before = step;
  }
  return gaps;
}

/** The correction in ms for each process, relative to the first. */
function clockOffsets(gaps: MinGaps): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  const queue = [...gaps.keys()].slice(0, 1);
  for (const current of queue) {
    const known = offsets.get(current) ?? 0;
    offsets.set(current, known);
    for (const [other, row] of gaps) {
      const offset = estimateClockOffset(gaps.get(current)?.get(other), row.get(current));
      if (offset === undefined || offsets.has(other)) continue;
      offsets.set(other, known + offset);
      queue.push(other);
    }
  }
  return offsets;
}
