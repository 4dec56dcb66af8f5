/* Columns that are kept for entries that are not in the logs now, so that the other columns need not move. */
import type { Moment } from '../../../core/history/moment.js';
import { isNextEventPast, type RunPoint } from '../../../core/history/run-point.js';
import type { Run } from '../../../core/history/run.js';
import { recentFacts } from '../../../teaching/explain/recent-facts.js';
import { distinctLabels, type CellLabel } from './cell-labels.js';
import type { IndexRange } from './log-columns.js';

/** No screen has room for more columns, and a longer replay would delay the first picture. */
const LIMITS = { columns: 60, events: 10_000 } as const;

/** Returns the range in which servers have deleted entries since a leader last added one. It may be empty. */
export function recentlyDeletedRange(moment: Moment): IndexRange {
  let [from, to] = [Infinity, 0];
  for (const { fact } of recentFacts(moment)) {
    if (fact.kind === 'entry-stored') break;
    if (fact.kind === 'entries-deleted')
      [from, to] = [Math.min(from, fact.from), Math.max(to, fact.to)];
  }
  return { from, to };
}

/** Lists the cells that each index, from 1, has in a part of a branch. The list is empty if that part is too long. */
export function listScriptedLabels(
  run: Run,
  branch: number,
  [start, end]: readonly [RunPoint, RunPoint],
  labelsAt: (moment: Moment, index: number) => readonly CellLabel[],
): readonly (readonly CellLabel[])[] {
  let labels: readonly (readonly CellLabel[])[] = [];
  let seen: readonly unknown[] = [];
  let moment = start.at < 1 ? run.at(branch, 0) : run.atTime(branch, start.at - 1);
  for (let count = 0; count < LIMITS.events; count++, moment = run.peek(branch, moment)) {
    const now = moment;
    const hasReached = (point: RunPoint) =>
      isNextEventPast(point, now.world, run.nextAt(branch, now));
    const logs = now.world.servers.map(({ node }) => node.log);
    if (hasReached(start) && logs.some((log, i) => log !== seen[i])) {
      const length = Math.max(labels.length, ...logs.map((log) => log.length));
      if (length > LIMITS.columns) break;
      labels = Array.from({ length }, (_, i) =>
        distinctLabels([...(labels[i] ?? []), ...labelsAt(now, i + 1)]),
      );
      seen = logs;
    }
    if (hasReached(end)) return labels;
  }
  return [];
}
