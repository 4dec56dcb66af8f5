import { ChevronDown } from 'lucide-react';
import { useRef } from 'react';
import { useStore } from 'zustand';
import { MAX_TITLE_LENGTH } from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { SaveClassButton } from '../../presenting/my-classes/save-class-button.js';
import { classDocumentOf } from '../../presenting/my-classes/stored-class.js';
import { renameClass } from './class-actions.js';
import type { ClassEditor } from './class-editor.js';
import { MyClassesMenu } from './my-classes-menu.js';
import { useTypedText } from './use-typed-text.js';

/** The name of the class, and the ways to save it or to choose another. */
export function ClassHeader({ editor }: { readonly editor: ClassEditor }): Markup {
  const words = useLocalizedCatalog(presenterWords).classes;
  useStore(editor.store, ({ shown }) => shown);
  const nameField = useRef<HTMLInputElement>(null);
  const field = useTypedText(editor, editor.class.name, MAX_TITLE_LENGTH, (text) =>
    renameClass(editor, text),
  );
  function selectName(): void {
    nameField.current?.focus();
    nameField.current?.select();
  }
  return (
    <div className="class-editor-class row">
      <MenuButton
        label={words.title}
        button={
          <>
            {words.title} <ChevronDown size="1em" aria-hidden="true" />
          </>
        }
      >
        {(close) => <MyClassesMenu editor={editor} onClose={close} onRename={selectName} />}
      </MenuButton>
      <SaveClassButton document={classDocumentOf(editor.class)} />
      <input ref={nameField} aria-label={words.name} title={words.name} {...field} />
      <p className="caption">{words.onlyHere}</p>
    </div>
  );
}
