import { Presentation, Redo2, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { PrintButton } from '../../sharing/hand-out/print-button.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import type { ClassEditor } from './class-editor.js';
import { handOutPartOf } from './open-entry.js';
import { presentClass, presentClassFromStart } from './class-actions.js';
import { ClassLinksMenu } from './class-links-menu.js';
import { itemOfEntry } from './class-storage.js';
import { redoAddition, undoClassChange } from './class-undo.js';

/** The buttons for the whole class, and the latest notice. */
export function ClassToolbar({ editor }: { readonly editor: ClassEditor }): Markup {
  const words = useLocalizedCatalog(presenterWords).editor;
  const { undo, redo } = useWords().playback;
  const titleOf = useClassTitleLookup();
  const { entries, notice, changes, undone, oversized } = useStore(editor.store);
  const tooLong = entries.find(({ id }) => oversized.includes(id));
  const isReady = entries.length > 0 && tooLong === undefined;
  return (
    <div className="class-editor-tools row">
      <p className="class-editor-notice detail" role="status">
        {tooLong
          ? words.itemTooLong(titleOf(itemOfEntry(tooLong)))
          : notice && words.notices[notice]}
      </p>
      {/* Redo comes first, so that Undo stays under the pointer when Redo appears. */}
      {undone.length > 0 && (
        <button type="button" className="plain" onClick={() => void redoAddition(editor)}>
          <Redo2 size="1.25em" aria-hidden="true" /> {redo}
        </button>
      )}
      <button
        type="button"
        className="plain"
        disabled={changes.length === 0}
        aria-keyshortcuts="Control+Z Meta+Z"
        onClick={() => void undoClassChange(editor)}
      >
        <Undo2 size="1.25em" aria-hidden="true" /> {undo}
      </button>
      <PrintButton
        parts={entries.map((entry) => handOutPartOf(entry, titleOf(itemOfEntry(entry))))}
      />
      {isReady && <ClassLinksMenu editor={editor} />}
      <button type="button" disabled={!isReady} onClick={() => void presentClassFromStart(editor)}>
        {words.startAtBeginning}
      </button>
      <button
        type="button"
        className="primary"
        disabled={!isReady}
        onClick={() => void presentClass(editor)}
      >
        <Presentation size={17} aria-hidden="true" /> {words.start}
      </button>
    </div>
  );
}
