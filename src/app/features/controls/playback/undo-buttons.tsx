import { Redo2, Undo2 } from 'lucide-react';
import { useApp, useAppState, useIsLive, useWords } from '../../../ui/app-context.js';
import type { UndoableAction } from '../../../store/state/app-state.js';
import { userActionLabel } from '../../../ui/user-action-label.js';

/**
 * The Undo and Redo buttons. Redo appears with the first Undo and stays until the next action, so that it never
 * vanishes from under the pointer.
 */
export function UndoButtons() {
  const words = useWords();
  const { undo, redo, withAction } = words.playback;
  const titleOf = (button: string, action: UndoableAction | undefined): string =>
    action === undefined ? button : withAction(button, userActionLabel(action.name, words));
  const { raftarium } = useApp();
  const { done, undone } = useAppState((state) => state.undoHistory);
  // Keep Undo clickable with real nodes, so that a click can explain why nothing can be undone.
  const isLive = useIsLive();
  const showsRedo = undone.length > 0 || done.at(-1)?.after !== undefined;
  return (
    <div className="undo-buttons">
      <button
        className="plain"
        type="button"
        aria-label={undo}
        title={titleOf(undo, done.at(-1))}
        aria-keyshortcuts="Control+Z Meta+Z"
        aria-disabled={done.length === 0 && !isLive}
        onClick={() => raftarium.undo()}
      >
        <Undo2 size="1.25em" />
        <span>{undo}</span>
      </button>
      {showsRedo && (
        <button
          className="plain"
          type="button"
          aria-label={redo}
          title={titleOf(redo, undone.at(-1))}
          aria-keyshortcuts="Control+Shift+Z Meta+Shift+Z"
          aria-disabled={undone.length === 0}
          onClick={() => raftarium.redo()}
        >
          <Redo2 size="1.25em" />
        </button>
      )}
    </div>
  );
}
