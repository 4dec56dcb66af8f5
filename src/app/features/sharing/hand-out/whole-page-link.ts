import { visibleExerciseCode } from '../../../store/actions/log-sheet-actions.js';
import { isOnClassDetour, presentedClass } from '../../../store/modes/class-item.js';
import type { Raftarium } from '../../../store/store.js';
import { EXERCISE_HASH_PREFIX, pageBaseUrl } from '../../../urls/page-urls.js';
import { createShareLink } from '../../../urls/use-share-link.js';
import { createClassLink } from '../../presenting/class/class-address.js';
import { classLibraryOf } from '../../presenting/my-classes/class-library.js';
import { classDocumentOf } from '../../presenting/my-classes/stored-class.js';

/** Returns a link that opens a frame's class, exercise, lesson or run outside the frame. A run opens at the current moment. */
export async function createWholePageLink(raftarium: Raftarium): Promise<string> {
  return (await createContentLink(raftarium)) ?? embeddedContentUrl();
}

async function createContentLink(raftarium: Raftarium): Promise<string | null> {
  const state = raftarium.store.getState();
  const edited = state.sheet === 'class' && classLibraryOf(raftarium).current();
  if (edited) return createClassLink({ document: classDocumentOf(edited.stored), url: null });
  const presented = presentedClass(state);
  if (presented !== null && !isOnClassDetour(state)) return createClassLink(presented);
  const exercise = visibleExerciseCode(state);
  return exercise === null
    ? createShareLink(raftarium)
    : `${pageBaseUrl()}${EXERCISE_HASH_PREFIX}${exercise}`;
}

/** Returns the frame's address without the options that hide parts of the page. */
export function embeddedContentUrl(): string {
  const url = new URL(window.location.href);
  for (const option of ['parts', 'present']) url.searchParams.delete(option);
  return url.href;
}
