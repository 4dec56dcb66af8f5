import type { ClassDocument } from '../../../../formats/class-document.js';
import { formatClassFile } from '../../../../formats/class-file.js';
import { isClassItem } from '../../../store/modes/class-item.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { showClassAddress } from './class-address.js';
import { LEFT_SLIDE, CLASSES_TO_EDIT } from './editor-drafts.js';
import { STARTED_FROM_EDITOR } from '../../../store/state/drafts.js';

/** Ends the class and reopens Plan a class at the current stop as soon as presenter mode ends. */
export function returnToEditorAfterPresenting(raftarium: Raftarium): void {
  raftarium.drafts.write(STARTED_FROM_EDITOR, true);
  let shown = raftarium.store.getState();
  const unsubscribe = raftarium.store.subscribe((state) => {
    if (state.presenting) {
      if (isClassItem(state) && state.activeClass?.document === shown.activeClass?.document)
        shown = state;
      return;
    }
    unsubscribe();
    raftarium.drafts.write(STARTED_FROM_EDITOR, undefined);
    rememberPlace(raftarium, shown);
    showEditor(raftarium);
  });
}

/** Opens classes in the editor, which adds those that My classes does not have yet. */
export function editClasses(raftarium: Raftarium, documents: readonly ClassDocument[]): void {
  raftarium.drafts.write(CLASSES_TO_EDIT, documents.map(formatClassFile));
  const { sheet, activeClass, presenting } = raftarium.store.getState();
  if (sheet === 'class' && activeClass === null) return;
  if (presenting) raftarium.setPresenting(false);
  showEditor(raftarium);
}

export function editPresentedClass(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  if (state.activeClass === null) return;
  rememberPlace(raftarium, state);
  editClasses(raftarium, [state.activeClass.document]);
}

function rememberPlace(
  { drafts }: Raftarium,
  { activeClass, runDescription, lastStop }: AppState,
): void {
  const stop = runDescription?.outline?.stops.findIndex((one) => one === lastStop);
  const index = activeClass?.at ?? 0;
  const item = activeClass?.document.items[index];
  drafts.write(LEFT_SLIDE, item && { item, index, stop: Math.max(0, stop ?? 0) });
}

function showEditor(raftarium: Raftarium): void {
  raftarium.returnToFreePlay();
  raftarium.setComparison(null);
  if (raftarium.store.getState().sheet !== 'class') raftarium.toggleSheet('class');
  showClassAddress('', null);
}

/** Keeps the way back to the editor after a reload. */
export function resumeReturnToEditor(raftarium: Raftarium): void {
  if (raftarium.drafts.read(STARTED_FROM_EDITOR) === true) returnToEditorAfterPresenting(raftarium);
}
