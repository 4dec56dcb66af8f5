import { axisOf } from '../../core/history/run-axis.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import { toRunPoint, type RunPoint } from '../../core/history/run-point.js';
import type { ScenarioDocument } from './scenario-document.js';

/**
 * Returns the point at which a document's run starts. By default, the commands at 0 ms set the scene, and the run
 * starts after them. It starts earlier if a stop lies among them, or if the user's `actions` are what it shows.
 */
export function scenarioStartOf(
  { from = 0, fromEvents, runDescription }: ScenarioDocument,
  actions: readonly UserCommandAtEvent[],
): RunPoint {
  if (fromEvents !== undefined) return { at: from, events: fromEvents };
  if (from > 0) return { at: from };
  const { lesson, challenge, stops, end, marks = {} } = runDescription ?? {};
  const points = [...(stops ?? []), ...(end ? [end] : []), ...Object.values(marks).map(toRunPoint)];
  if (points.some(({ at, events }) => at === 0 && events !== undefined))
    return { at: 0, events: 0 };
  const [first] = actions;
  if (first?.timed.at !== 0) return { at: 0 };
  const hasAuthorsText = (lesson ?? challenge ?? stops ?? end) !== undefined;
  const showsActions =
    runDescription === undefined ||
    (!hasAuthorsText && axisOf({ actions }).hasSlot(first.after + 1));
  return showsActions ? { at: 0, events: first.after } : { at: 0 };
}
