import { compareRunPoints } from '../../../../core/history/run-point.js';
import type { Raftarium } from '../../../store/store.js';
import { editableStopsOf } from './scratch-item.js';
import { canonicalJson, lastSharedPoint } from './stop-editing.js';

/** Counts the first stops of a run that an earlier item has shown. It is 0 unless the run adds actions to that item's. */
export function countRepeatedStops(earlier: Raftarium, later: Raftarium): number {
  const [before, after] = [earlier.branch().actions, later.branch().actions];
  const isContinuation =
    canonicalJson([earlier.run().origin, before]) ===
    canonicalJson([later.run().origin, after.slice(0, before.length)]);
  const end = editableStopsOf(earlier.store.getState()).at(-1);
  const change = lastSharedPoint(before, after);
  if (!isContinuation || end === undefined || change === undefined) return 0;
  return editableStopsOf(later.store.getState()).filter((stop) =>
    [end, change].every((point) => compareRunPoints(stop, point) <= 0),
  ).length;
}
