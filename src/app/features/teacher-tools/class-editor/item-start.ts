/*
 * Decides where a run starts when it is added to a class. For example, a lecturer adds a run with an election and a write,
 * crashes the leader, and adds the run again. The second item starts at the crash, because the first has shown the rest.
 */
import { deepEqual } from 'fast-equals';
import type { Moment } from '../../../../core/history/moment.js';
import { compareRunPoints } from '../../../../core/history/run-point.js';
import { contentOfItem, runItemOf } from '../../../../formats/class-document.js';
import { findEndOfOpening, listDecisionKinds } from '../../../../teaching/story/opening.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { momentAtPoint } from '../../course/scenarios/document-with-stops.js';
import { momentsAtEnds, stopsOf } from './scratch-item.js';
import { lastSharedPoint } from './stop-editing.js';

/** Saving leaves out default values, so only saved origins can be compared. */
const savedOriginOf = (page: Raftarium): unknown =>
  contentOfItem(runItemOf('', toRunDocument(page))).document?.run.origin;

/** Returns the last moment of a run that an earlier item has shown, if the run adds actions to that item's. */
function findEndOfRepetition(earlier: Raftarium, later: Raftarium): Moment | undefined {
  const [before, after] = [earlier.branch().actions, later.branch().actions];
  const isContinuation =
    deepEqual(savedOriginOf(earlier), savedOriginOf(later)) &&
    deepEqual(before, after.slice(0, before.length));
  const [end, change] = [stopsOf(earlier).at(-1), lastSharedPoint(before, after)];
  if (!isContinuation || end === undefined || change === undefined) return undefined;
  const point = compareRunPoints(end, change) < 0 ? end : change;
  return momentAtPoint(later.run(), later.branch().id, point);
}

/** Returns the moment after `from` at which a page's run gets beyond what the earlier items show. */
export function findItemStart(
  page: Raftarium,
  from: Moment,
  earlier: readonly Raftarium[],
): Moment {
  const shown = earlier.flatMap((item) => {
    const ends = momentsAtEnds(item);
    return ends === null ? [] : listDecisionKinds(...ends);
  });
  const last = earlier.at(-1);
  const repeated = (last && findEndOfRepetition(last, page)) ?? from;
  return findEndOfOpening(page.run(), page.branch().id, repeated, new Set(shown));
}
