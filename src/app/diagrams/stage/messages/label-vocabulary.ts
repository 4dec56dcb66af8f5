import { partsHiddenByLesson, showsFigure2Names } from '../../../store/modes/lesson-view.js';
import type { AppState } from '../../../store/state/app-state.js';

/** The words that a message's label may use. With `rpc-names`, a request is labelled with the name of its RPC. */
export type LabelVocabulary = 'before-terms' | 'before-logs' | 'usual' | 'rpc-names';

export function labelVocabularyOf(state: AppState): LabelVocabulary {
  const hidden = partsHiddenByLesson(state);
  if (hidden.includes('terms')) return 'before-terms';
  if (hidden.includes('log')) return 'before-logs';
  return showsFigure2Names(state) ? 'rpc-names' : 'usual';
}
