import { headlineKindOf, type HeadlineKind } from '../../diagrams/headline/headline-source.js';
import { showsTextAlone } from '../../store/modes/authored-picture.js';
import type { AppState } from '../../store/state/app-state.js';

/** These headlines explain something. The others ask the user to act or to answer, often in their last sentence. */
const EXPLAINING_KINDS: ReadonlySet<HeadlineKind> = new Set<HeadlineKind>([
  'run',
  'broken',
  'entry',
  'node-view',
  'description',
  'stop',
]);

/** An author has not ordered the sentences by importance, so the diagrams give up some room before any is moved. */
const AUTHORS_SHARE = 0.25;

/** Returns the value of `ExtraShareContext` for the page's headline. */
export function extraShareOf(state: AppState): number | null {
  const kind = headlineKindOf(state);
  if (!EXPLAINING_KINDS.has(kind) || showsTextAlone(state)) return null;
  const isAuthored =
    (kind === 'stop' || kind === 'description') && state.runDescription?.name == null;
  return isAuthored ? AUTHORS_SHARE : 0;
}
