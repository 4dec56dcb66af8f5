import { shallow } from 'zustand/vanilla/shallow';
import { isClassItem } from '../../../store/modes/class-item.js';
import type { Raftarium } from '../../../store/store.js';
import { replaceHash } from '../../../store/util/browser-address.js';
import { LEFT_CLASS_AT, STARTED_FROM_EDITOR } from './editor-drafts.js';

/** Ends the class and reopens Plan a class at the current stop as soon as presenter mode ends. */
export function returnToEditorAfterPresenting(raftarium: Raftarium): void {
  raftarium.drafts.write(STARTED_FROM_EDITOR, true);
  let shown = raftarium.store.getState();
  const unsubscribe = raftarium.store.subscribe((state) => {
    if (state.presenting) {
      if (isClassItem(state) && shallow(state.activeClass?.items, shown.activeClass?.items))
        shown = state;
      return;
    }
    unsubscribe();
    const stop = shown.runDescription?.outline?.stops.findIndex((one) => one === shown.lastStop);
    raftarium.drafts.write(LEFT_CLASS_AT, {
      item: shown.activeClass?.at ?? 0,
      stop: Math.max(0, stop ?? 0),
    });
    raftarium.drafts.write(STARTED_FROM_EDITOR, undefined);
    raftarium.returnToFreePlay();
    raftarium.setComparison(null);
    raftarium.toggleSheet('class');
    replaceHash('');
  });
}

/** Keeps the way back to the editor after a reload. */
export function resumeReturnToEditor(raftarium: Raftarium): void {
  if (raftarium.drafts.read(STARTED_FROM_EDITOR) === true) returnToEditorAfterPresenting(raftarium);
}
