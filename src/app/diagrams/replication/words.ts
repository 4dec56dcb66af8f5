import { replicationWords } from '../../../i18n/catalogs/replication.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import { partsHiddenByLesson, showsFigure2Names } from '../../store/modes/lesson-view.js';
import { useAppState, useLocalizedCatalog } from '../../ui/app-context.js';

export const useReplicationWords = (): ReplicationWords => useLocalizedCatalog(replicationWords);

/** Returns the words that replace the paper's names until a lesson has taught them, and otherwise null. */
export function usePlainNames(): ReplicationWords['plain'] | null {
  const { plain } = useReplicationWords();
  return useAppState(
    (state) => partsHiddenByLesson(state).includes('details') && !showsFigure2Names(state),
  )
    ? plain
    : null;
}
