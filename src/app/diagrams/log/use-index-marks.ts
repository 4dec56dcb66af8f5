import type { RaftServer } from '../../../core/server/raft-server.js';
import { findLeader, findServer, type World } from '../../../core/simulation/world.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { useAppState, useUnrecordedFields } from '../../ui/app-context.js';
import { useNodePerspective } from '../../ui/use-node-view.js';
import { usePointedName } from '../../ui/use-pointed-name.js';
import type { LogSubject } from '../subject/log-subject.js';
import type { IndexMarks } from './log-row-props.js';

/**
 * Returns the marks for each server's row, or null. A row has marks if they are the subject, or if the user has asked
 * for them by selecting a leader or by pointing at a variable.
 */
export function useIndexMarks(
  world: World,
  { marked }: LogSubject,
): readonly (IndexMarks | null)[] {
  const nodeView = useNodePerspective();
  const pointed = usePointedName();
  const isUnrecorded = useUnrecordedFields().has('nextIndex');
  const isUnexplained = useAppState((state) => partsHiddenByLesson(state).includes('next'));
  const selectedId = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : '',
  );
  const selected = findServer(world, nodeView?.knowledge.node ?? selectedId);

  return world.servers.map(({ id }) => {
    if (isUnrecorded || isUnexplained) return null;
    if (nodeView === null && pointed !== null && 'follower' in pointed && pointed.follower === id)
      return marksOf(findServer(world, pointed.leader), id);
    if (selected?.node.leadership) return marksOf(selected, id);
    if (nodeView !== null) return null;
    return marksOf(findLeader(world), id, (variable) => marked[variable].includes(id));
  });
}

/** Returns a leader's marks for a follower, or null if it has none that are shown. */
export function marksOf(
  leader: RaftServer | null | undefined,
  follower: string,
  isShown: (variable: keyof LogSubject['marked']) => boolean = () => true,
): IndexMarks | null {
  const leadership = leader?.node.leadership;
  if (!leadership || leader.id === follower) return null;
  const next = isShown('nextIndex') ? leadership.nextIndex[follower] : undefined;
  const match = isShown('matchIndex') ? leadership.matchIndex[follower] : undefined;
  return next === undefined && match === undefined ? null : { leader: leader.id, next, match };
}
