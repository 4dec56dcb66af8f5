/* What the editor's controls do to whole classes. */
import { deepEqual } from 'fast-equals';
import type { ClassDocument } from '../../../../formats/class-document.js';
import { parseClassFile, parseClassItem } from '../../../../formats/class-file.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import {
  ADDS_CURRENT_RUN,
  CLASSES_TO_EDIT,
  LEFT_CLASS_AT,
  ADDS_TYPED_LOGS,
} from '../../presenting/class/editor-drafts.js';
import { presentClassDocument } from '../../presenting/class/open-class.js';
import { returnToEditorAfterPresenting } from '../../presenting/class/return-to-editor.js';
import type { ListedClass } from '../../presenting/my-classes/class-storage.js';
import { importOldClass } from '../../presenting/my-classes/import-old-class.js';
import {
  classDocumentOf,
  createId,
  storedClassOf,
} from '../../presenting/my-classes/stored-class.js';
import type { ClassEditor } from './class-editor.js';
import { distinctTitle } from './distinct-title.js';
import { addCurrentRun, addTypedLogs } from './item-actions.js';
import { stopsOf } from './scratch-item.js';

const namesIn = ({ library }: ClassEditor): readonly string[] =>
  library.list().map(({ stored }) => stored.name);

function unusedName(editor: ClassEditor): string {
  const names = namesIn(editor);
  let number = names.length + 1;
  while (names.includes(editor.words.classes.defaultName(number))) number++;
  return editor.words.classes.defaultName(number);
}

const asNewClass = (document: ClassDocument): ListedClass => ({
  id: createId(),
  stored: storedClassOf(document),
});

export const createClass = (editor: ClassEditor): Promise<void> =>
  editor.addClass(asNewClass({ name: unusedName(editor), items: [] }));

export function duplicateClass(editor: ClassEditor): Promise<void> {
  const { name, items } = classDocumentOf(editor.class);
  return editor.addClass(asNewClass({ name: distinctTitle(name, namesIn(editor)), items }));
}

/** Renames the class, unless the name is empty. */
export function renameClass(editor: ClassEditor, typed: string): void {
  if (typed.trim() !== '') void editor.change({ ...editor.class, name: typed.trim() });
}

/** Deletes the class on the screen. No copy is kept if the class is empty, or if storage is full. */
export function deleteClass(editor: ClassEditor): Promise<void> {
  const { classId: id } = editor.place;
  const deleted = { id, stored: editor.library.read(id) };
  const showing = editor.change(null, { notice: 'classDeleted' });
  const isKept = editor.library.listDeleted().some((one) => deepEqual(one, deleted));
  if (!isKept && editor.state.notice === 'classDeleted') editor.notify('classDeletedWithoutCopy');
  return showing;
}

/** Shows the stored class that is identical to a document, or else adds the document as a new class. */
export function importClass(editor: ClassEditor, { name, items }: ClassDocument): Promise<void> {
  const parsed = items.map(parseClassItem);
  const isIdentical = ({ stored }: ListedClass): boolean =>
    [stored.name, ''].includes(name) &&
    deepEqual(classDocumentOf(stored).items.map(parseClassItem), parsed);
  const found = editor.library.list().find(isIdentical);
  if (found === undefined)
    return editor.addClass(
      asNewClass({ name: name || unusedName(editor), items }),
      namesIn(editor).includes(name) ? 'namesakeAdded' : 'classAdded',
    );
  editor.notify('classFound');
  return editor.show({ classId: found.id });
}

/** Returns a draft, and discards it, so that a request to the editor is handled once. */
function takeDraft<Value>(
  { page: { drafts } }: ClassEditor,
  key: DraftKey<Value>,
): Value | undefined {
  const value = drafts.read(key);
  if (value !== undefined) drafts.write(key, undefined);
  return value;
}

/** Shows the current class, and does what the rest of the page has asked of the editor. */
export async function openClassEditor(editor: ClassEditor): Promise<void> {
  const [files = [], left, note] = [
    takeDraft(editor, CLASSES_TO_EDIT),
    takeDraft(editor, LEFT_CLASS_AT),
    takeDraft(editor, ADDS_CURRENT_RUN),
  ];
  editor.notify(null);
  await importOldClass(editor.library, editor.words.classes.defaultName(1));
  await editor.show();
  for (const parsed of files.map(parseClassFile))
    if (parsed.ok) await importClass(editor, parsed.value);
  if (left !== undefined)
    await editor.show({ itemId: editor.class.order[left.item] ?? '', stop: left.stop });
  if (note !== undefined) await addCurrentRun(editor, note);
  if (takeDraft(editor, ADDS_TYPED_LOGS) === true) await addTypedLogs(editor);
}

/** Starts the class at its beginning or at the selected stop. Leaving presenter mode returns to the editor. */
export async function presentClass(
  editor: ClassEditor,
  from: 'start' | 'selection',
): Promise<void> {
  const { page, place } = editor;
  const [item, index] =
    from === 'start' ? [0, 0] : [editor.class.order.indexOf(place.itemId), place.stop];
  if (!(await presentClassDocument(page, classDocumentOf(editor.class), Math.max(0, item)))) return;
  const stop = stopsOf(page)[index];
  if (stop !== undefined) page.goToStop(stop);
  returnToEditorAfterPresenting(page);
}
