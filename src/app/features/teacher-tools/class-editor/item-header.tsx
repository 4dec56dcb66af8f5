import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { MAX_TITLE_LENGTH } from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import type { ClassEditor, ClassEntry } from './class-editor.js';
import { continueRun, renameItem, moveItem, removeItem } from './item-actions.js';
import { ItemLinksMenu } from './item-links-menu.js';
import { stopsOf } from './scratch-item.js';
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
  const { scratch, itemToName } = useStore(editor.store);
  const { id, item } = entry;
  const { order } = editor.class;
  const title = useClassTitleLookup()(item);
  const field = useTypedText(editor, title, MAX_TITLE_LENGTH, (text) => renameItem(editor, text));
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (itemToName === null) return;
    editor.store.setState({ itemToName: null });
    if (itemToName !== id) return;
    input.current?.focus();
    input.current?.select();
    // On a phone, the item's picture would otherwise be below the screen.
    input.current?.scrollIntoView();
  }, [editor, id, itemToName]);
  const index = order.indexOf(id);
  const hasStops = scratch !== null && stopsOf(scratch).length > 0;
  const buttons = [
    [ArrowUp, words.earlier(title), index === 0, () => void moveItem(editor, id, index - 1)],
    [
      ArrowDown,
      words.later(title),
      index === order.length - 1,
      () => void moveItem(editor, id, index + 1),
    ],
    [Trash2, words.remove(title), false, () => void removeItem(editor, id)],
  ] as const;
  return (
    <div className="class-editor-title row">
      <input ref={input} aria-label={ownItem.title} readOnly={scratch === null} {...field} />
      {hasStops && (
        <button type="button" onClick={() => void continueRun(editor)}>
          {words.openAsRun}
        </button>
      )}
      {hasStops && <ItemLinksMenu scratch={scratch} title={title} />}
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
