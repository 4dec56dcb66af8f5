import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MAX_TITLE_LENGTH } from '../../presenting/class/class-items.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import type { ClassEditor } from './class-editor.js';
import { continueRun, renameItem } from './class-actions.js';
import { itemOfEntry, type ClassEntry } from './class-storage.js';
import { editableStopsOf } from './open-entry.js';
import { useTypedText } from './use-typed-text.js';

/** Renames, continues, moves and removes the selected item. */
export function ItemHeader({
  editor,
  entry,
}: {
  readonly editor: ClassEditor;
  readonly entry: ClassEntry;
}): Markup {
  const { editor: words, ownItem } = useLocalizedCatalog(presenterWords);
  const { entries, scratch } = useStore(editor.store);
  const item = itemOfEntry(entry);
  const title = useClassTitleLookup()(item);
  const field = useTypedText(editor, title, MAX_TITLE_LENGTH, (text) => renameItem(editor, text));
  const index = entries.indexOf(entry);
  const hasStops = scratch !== null && editableStopsOf(scratch.store.getState()).length > 0;
  const buttons = [
    [ArrowUp, words.earlier(title), index === 0, () => editor.move(entry, index - 1)],
    [
      ArrowDown,
      words.later(title),
      index === entries.length - 1,
      () => editor.move(entry, index + 1),
    ],
    [Trash2, words.remove(title), false, () => void editor.remove(entry)],
  ] as const;
  return (
    <div className="class-editor-title row">
      <input aria-label={ownItem.title} readOnly={scratch === null} {...field} />
      {hasStops && (
        <button type="button" onClick={() => void continueRun(editor)}>
          {words.openAsRun}
        </button>
      )}
      <div className="unbroken">
        {buttons.map(([Icon, label, disabled, onClick], i) => (
          <button
            key={i}
            type="button"
            className="icon"
            aria-label={label}
            title={label}
            disabled={disabled}
            onClick={onClick}
          >
            <Icon size={18} />
          </button>
        ))}
      </div>
    </div>
  );
}
