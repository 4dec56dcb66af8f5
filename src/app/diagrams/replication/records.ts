/* What stands beside the logs: a leader's records, or a candidate's count. */
import type { NodeId } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findLeader, findServer, type World } from '../../../core/simulation/world.js';
import type { Highlight } from '../../../teaching/annotations/annotation-types.js';
import {
  areElectionsScripted,
  currentLessonStep,
  partsHiddenByLesson,
  showsFigure2Names,
} from '../../store/modes/lesson-view.js';
import type { AppState } from '../../store/state/app-state.js';
import { marksOfAllTexts } from '../subject/authored-subject.js';

export const RECORD_NAMES = ['nextIndex', 'matchIndex'] as const;

export type RecordName = (typeof RECORD_NAMES)[number];

const isActive = ({ node }: RaftServer): boolean => (node.leadership ?? node.candidacy) !== null;

/** Returns the server whose records or count are shown. A selected leader or candidate comes before the strip's sender. */
export function findRecordOwner(
  world: World,
  selected: NodeId | null,
  sender: NodeId | null,
): RaftServer | null {
  const preferred = [selected, sender].flatMap((id) => findServer(world, id ?? '') ?? []);
  return preferred.find(isActive) ?? findLeader(world) ?? world.servers.find(isActive) ?? null;
}

/** Lists the records that may be shown. A lesson can keep them back with `shows` and `marks`. */
export function visibleRecordNames(state: AppState): readonly RecordName[] {
  if (partsHiddenByLesson(state).includes('next')) return [];
  const marks = currentLessonStep(state)?.picture?.marks;
  return RECORD_NAMES.filter((name) => marks?.includes(name) ?? true);
}

/** Returns whether a candidate's count is hidden. Figure 2 has no name for it, so the lesson on its names must ask for it. */
export const hidesVoteCount = (state: AppState): boolean =>
  showsFigure2Names(state) && currentLessonStep(state)?.picture?.marks?.includes('votes') === false;

/**
 * Returns whether the box beside the logs has anything to show. If a lesson leaves it empty, it is not drawn, but its
 * room is reserved if another step of the run has records.
 */
export function recordsDisplayOf(
  state: AppState,
  sender: NodeId | null,
): 'shown' | 'reserved' | 'none' {
  const { moment, selection } = state;
  const selected = selection?.kind === 'node' ? selection.id : null;
  const owner = findRecordOwner(moment.world, selected, sender);
  const isEmpty =
    owner?.node.leadership == null
      ? hidesVoteCount(state) || (owner === null && areElectionsScripted(state))
      : visibleRecordNames(state).length === 0;
  if (!isEmpty) return 'shown';
  const marks = marksOfAllTexts(state).flat();
  return RECORD_NAMES.some((name) => marks.includes(name)) ? 'reserved' : 'none';
}

export interface RecordCell {
  /** It is undefined if the leader keeps no record for this server. */
  readonly value: number | undefined;
  /** Set if the highlighted event has changed the value, or counted it in a majority that commits an entry. */
  readonly mark: 'changed' | 'counted' | null;
}

/** Returns a leader's record for a server. For the leader itself, the length of its log stands in for matchIndex. */
export function recordOf(
  leader: RaftServer,
  id: NodeId,
  name: RecordName,
  highlight: Highlight | null,
): RecordCell {
  const valueAt = (server: RaftServer | undefined) => server?.node.leadership?.[name][id];
  const value =
    id === leader.id && name === 'matchIndex' ? leader.node.log.length : valueAt(leader);
  if (highlight === null) return { value, mark: null };
  const { fact, annotations, before, after } = highlight.latest;
  const isCounted =
    name === 'matchIndex' &&
    fact.kind === 'committed' &&
    fact.node === leader.id &&
    annotations.some((one) => one.kind === 'count' && one.counted.includes(id));
  if (isCounted) return { value, mark: 'counted' };
  const [was, is] = [before, after].map((world) => valueAt(findServer(world, leader.id)));
  return { value, mark: was !== undefined && was !== is && is === value ? 'changed' : null };
}
