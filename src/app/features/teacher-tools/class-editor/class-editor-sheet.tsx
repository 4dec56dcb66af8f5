import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useOnSaveInOtherTab } from '../../../ui/use-other-tab-save.js';
import { ClassEditor } from './class-editor.js';
import { ItemEditor } from './item-editor.js';
import { ItemHeader } from './item-header.js';
import { ItemList } from './item-list.js';
import { openClassEditor } from './class-actions.js';
import { ClassToolbar } from './class-toolbar.js';
import { redoAddition, undoClassChange } from './class-undo.js';
import './class-editor.css';

/** The pause in typing, in ms, after which the links are updated. */
const PACK_DELAY_MS = 300;

/** An editor outlasts its sheet, so that Undo still works after presenting. */
const editors = new WeakMap<Raftarium, ClassEditor>();

function editorOf(page: Raftarium): ClassEditor {
  const editor = editors.get(page) ?? new ClassEditor(page);
  editors.set(page, editor);
  return editor;
}

/** Plan a class: the list of items, and the stops of the selected one. */
export function ClassEditorSheet(): Markup {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(presenterWords).editor;
  const editor = useMemo(() => editorOf(raftarium), [raftarium]);
  const { entries, selected, scratch } = useStore(editor.store);
  const element = useRef<HTMLDivElement>(null);
  useOnSaveInOtherTab(() => void editor.load());
  useEffect(() => {
    void openClassEditor(editor);
    return listenForUndoKey(editor, element.current?.ownerDocument ?? document);
  }, [editor]);
  useEffect(() => {
    if (entries.length === 0) return undefined;
    const timer = setTimeout(() => void editor.pack(), PACK_DELAY_MS);
    return () => clearTimeout(timer);
  }, [editor, entries]);
  return (
    <div className="class-editor" ref={element}>
      <ItemList editor={editor} />
      <ClassToolbar editor={editor} />
      {selected && <ItemHeader editor={editor} entry={selected} />}
      {scratch === null ? (
        <p className="class-editor-placeholder muted">{selected ? words.opening : words.intro}</p>
      ) : (
        <ItemEditor key={selected?.id} editor={editor} scratch={scratch} />
      )}
    </div>
  );
}

/** Handles Ctrl+Z and ⌘Z outside text fields; with Shift, they redo. Returns a function that removes the listener. */
function listenForUndoKey(editor: ClassEditor, page: Document): () => void {
  function onKeyDown(event: KeyboardEvent): void {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z';
    if (!isUndo || page.activeElement?.matches(':read-write') === true) return;
    event.preventDefault();
    void (event.shiftKey ? redoAddition(editor) : undoClassChange(editor));
  }
  page.addEventListener('keydown', onKeyDown);
  return () => page.removeEventListener('keydown', onKeyDown);
}
