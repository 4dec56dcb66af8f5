import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useOnSaveInOtherTab } from '../../../ui/use-other-tab-save.js';
import { CLASSES_TO_EDIT } from '../../presenting/class/editor-drafts.js';
import { ClassEditor } from './class-editor.js';
import { ClassHeader } from './class-header.js';
import { ItemEditor } from './item-editor.js';
import { ItemHeader } from './item-header.js';
import { ItemList } from './item-list.js';
import { openClassEditor } from './class-actions.js';
import { ClassToolbar } from './class-toolbar.js';
import { listenForUndo } from './undo-listeners.js';
import './class-editor.css';

/** An editor outlasts its sheet, so that it keeps history that storage has refused. */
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
  const { selected, scratch } = useStore(editor.store);
  const element = useRef<HTMLDivElement>(null);
  useOnSaveInOtherTab(() => void editor.showSavedVersion());
  // The fields now show another stop or item, into which the next key must not be typed.
  useEffect(
    () =>
      editor.store.subscribe(({ notice }, before) => {
        if (notice === 'selectionDeleted' && before.notice !== notice)
          element.current?.querySelector<HTMLElement>('[data-class-text]:focus')?.blur();
      }),
    [editor],
  );
  useEffect(() => {
    void openClassEditor(editor);
    return listenForUndo(editor, element.current?.ownerDocument ?? document);
  }, [editor]);
  useEffect(
    () =>
      raftarium.drafts.subscribe(() => {
        if (raftarium.drafts.read(CLASSES_TO_EDIT) !== undefined) void openClassEditor(editor);
      }),
    [editor, raftarium],
  );
  return (
    <div className="class-editor" ref={element}>
      <div className="class-editor-items stack scrolling">
        <ClassHeader editor={editor} />
        <ItemList editor={editor} />
      </div>
      <ClassToolbar editor={editor} />
      {selected && <ItemHeader editor={editor} entry={selected} />}
      {scratch === null || selected === undefined ? (
        <p className="class-editor-placeholder muted">{selected ? words.opening : words.intro}</p>
      ) : (
        <ItemEditor key={selected.id} item={selected.item} editor={editor} scratch={scratch} />
      )}
    </div>
  );
}
