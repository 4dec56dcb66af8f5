import { Presentation, Redo2, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { PresenterWords } from '../../../../i18n/en/presenter.js';
import { useLocalizedCatalog, useWords, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { SaveClassButton } from '../../presenting/my-classes/save-class-button.js';
import { classDocumentOf } from '../../presenting/my-classes/stored-class.js';
import { PrintClassButton } from '../../sharing/hand-out/print-class-tab.js';
import type { ClassEditor, EditorNotice } from './class-editor.js';
import { presentClass } from './class-actions.js';
import { EditClassButton } from '../../presenting/class/edit-class-button.js';

/** The buttons for the whole class, and the latest notice. */
export function ClassToolbar({ editor }: { readonly editor: ClassEditor }): Markup {
  const { editor: words, classes } = useLocalizedCatalog(presenterWords);
  const { undo, redo } = useWords().playback;
  const { notice } = useStore(editor.store);
  const viewedName = useAppState(({ activeClass }) => activeClass?.document.name);
  const isReady = editor.entries.length > 0;
  return (
    <div className="class-editor-tools row">
      {viewedName !== undefined && (
        <div className="class-editor-banner spread">
          <p>{classes.viewing(viewedName)}</p>
          <EditClassButton />
        </div>
      )}
      {editor.library.listUnsaved().map(({ id, stored }) => (
        <div key={id} className="class-editor-banner error-box spread">
          <p role="alert">{classes.notSaved(stored.name)}</p>
          <SaveClassButton document={classDocumentOf(stored)} />
        </div>
      ))}
      <p className="class-editor-notice detail" role="status">
        {notice !== null && formatNotice(notice, words)}
      </p>
      <button
        type="button"
        className="plain"
        disabled={!editor.history.canUndo}
        aria-keyshortcuts="Control+Z Meta+Z"
        onClick={() => void editor.step('undo')}
      >
        <Undo2 size="1.25em" aria-hidden="true" /> {undo}
      </button>
      <button
        type="button"
        className="plain"
        disabled={!editor.history.canRedo}
        aria-keyshortcuts="Control+Shift+Z Meta+Shift+Z"
        onClick={() => void editor.step('redo')}
      >
        <Redo2 size="1.25em" aria-hidden="true" /> {redo}
      </button>
      <PrintClassButton document={classDocumentOf(editor.class)} />
      <button type="button" disabled={!isReady} onClick={() => void presentClass(editor, 'start')}>
        {words.startAtBeginning}
      </button>
      <button
        type="button"
        className="primary"
        disabled={!isReady}
        onClick={() => void presentClass(editor, 'selection')}
      >
        <Presentation size={17} aria-hidden="true" /> {words.start}
      </button>
    </div>
  );
}

function formatNotice(notice: EditorNotice, words: PresenterWords['editor']): string {
  if (typeof notice === 'string') return words.notices[notice];
  return 'direction' in notice
    ? words.history[notice.direction](notice.className)
    : words.stopsReplaced(notice.replacedStops);
}
