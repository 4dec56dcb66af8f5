import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { OpenFileButton } from '../../explore/open-files/open-file-button.js';
import { openPastedClassLink } from '../../presenting/class/open-class.js';
import { loadChangeTime, type ListedClass } from '../../presenting/my-classes/class-storage.js';
import { timeOfId } from '../../presenting/my-classes/stored-class.js';
import { createClass, deleteClass, duplicateClass } from './class-actions.js';
import type { ClassEditor } from './class-editor.js';

const LINK_DRAFT = textDraftKey('class.link');

interface Props {
  readonly editor: ClassEditor;
  readonly onClose: () => void;
  /** Moves the focus to the name of the class on the screen. */
  readonly onRename: () => void;
}

/** Lists the classes in this browser, with the ways to add and remove one. */
export function MyClassesMenu({ editor, onClose, onRename }: Props): Markup {
  const {
    classes: words,
    editor: { separator },
  } = useLocalizedCatalog(presenterWords);
  const shown = useStore(editor.store, (state) => state.shown);
  const [classes, deleted] = [editor.library.list(), editor.library.listDeleted()];
  function captionOf({ id, stored }: ListedClass): string {
    const changedAt = loadChangeTime(id);
    const time = new Date(changedAt ?? timeOfId(id));
    const date = time.getTime() > 0 ? words[changedAt === null ? 'added' : 'changed'](time) : [];
    return [words.itemCount(stored.order.length), date].flat().join(separator);
  }
  function perform(action: () => unknown): void {
    onClose();
    editor.notify(null);
    flushSync(action);
  }
  function performAndRename(action?: (editor: ClassEditor) => unknown): void {
    perform(() => action?.(editor));
    onRename();
  }
  return (
    <div className="class-editor-menu stack">
      <ul>
        {classes.map(({ id, stored }) => (
          <li key={id}>
            <button
              type="button"
              className="class-editor-choice text-button plain"
              aria-current={id === shown?.id}
              onClick={() => perform(() => editor.show({ classId: id }))}
            >
              <b>{stored.name}</b> <span className="caption">{captionOf({ id, stored })}</span>
            </button>
          </li>
        ))}
      </ul>
      <div className="row">
        <button type="button" onClick={() => performAndRename(createClass)}>
          {words.create}
        </button>
        <button type="button" onClick={() => performAndRename()}>
          {words.rename}
        </button>
        <button type="button" disabled={!shown} onClick={() => performAndRename(duplicateClass)}>
          {words.duplicate}
        </button>
        <button type="button" disabled={!shown} onClick={() => perform(() => deleteClass(editor))}>
          {words.delete}
        </button>
      </div>
      <hr />
      <OpenFileButton onChosen={onClose}>{words.openFile}</OpenFileButton>
      <OpenLinkForm onOpen={onClose} />
      {deleted.length > 0 && <b className="subheading">{words.deleted}</b>}
      {deleted.map((one) => (
        <button
          key={one.id}
          type="button"
          className="class-editor-choice text-button plain"
          onClick={() => perform(() => editor.addClass(one))}
        >
          {one.stored.name} <b>{words.restore}</b>
        </button>
      ))}
    </div>
  );
}

function OpenLinkForm({ onOpen }: { readonly onOpen: () => void }): Markup {
  const words = useLocalizedCatalog(presenterWords).classes;
  const { raftarium } = useApp();
  const [link = '', setLink] = usePersistedDraft(LINK_DRAFT);
  const [refused, setRefused] = useState<string | null>(null);
  async function open(): Promise<void> {
    if (!(await openPastedClassLink(raftarium, link))) return setRefused(link);
    setLink(undefined);
    onOpen();
  }
  return (
    <Form className="stack" onSubmit={() => void open()}>
      <label className="stack">
        {words.pasteLink}{' '}
        <input inputMode="url" value={link} onChange={({ target }) => setLink(target.value)} />
      </label>
      <button type="submit">{words.openLink}</button>
      {refused === link && <p role="alert">{words.notALink}</p>}
    </Form>
  );
}
