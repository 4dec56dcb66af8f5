/* What the editor's controls do to whole classes. */
import { deepEqual } from 'fast-equals';
import type { ClassDocument, ClassItem } from '../../../../formats/class-document.js';
import { parseClassFile, parseClassItem } from '../../../../formats/class-file.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import {
  ADDS_CURRENT_RUN,
  CLASSES_TO_EDIT,
  LEFT_SLIDE,
  PRESENTED_ITEM_IDS,
  ADDS_TYPED_LOGS,
  type LeftSlide,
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
import { openForEditing, stopsOf } from './scratch-item.js';
import { indexOfSameStop } from './stop-editing.js';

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
    takeDraft(editor, LEFT_SLIDE),
    takeDraft(editor, ADDS_CURRENT_RUN),
  ];
  editor.notify(null);
  await importOldClass(editor.library, editor.words.classes.defaultName(1));
  await editor.show();
  for (const parsed of files.map(parseClassFile))
    if (parsed.ok) await importClass(editor, parsed.value);
  const presentedIds = takeDraft(editor, PRESENTED_ITEM_IDS);
  // A class that was just imported has the presented order.
  if (left !== undefined)
    await showLeftSlide(editor, left, files.length > 0 ? editor.class.order : presentedIds);
  if (note !== undefined) await addCurrentRun(editor, note);
  if (takeDraft(editor, ADDS_TYPED_LOGS) === true) await addTypedLogs(editor);
}

/** Selects the slide that was presented last, wherever it is in the class now. `ids` has the presented order. */
async function showLeftSlide(
  editor: ClassEditor,
  left: LeftSlide,
  ids = editor.class.order,
): Promise<void> {
  const itemId = ids[left.index] ?? '';
  const item = editor.class.items[itemId];
  const stop = item === undefined ? -1 : await findLeftStop(editor, left, item);
  await editor.show({ itemId, stop: Math.max(0, stop) });
  if (stop < 0) editor.notify('selectionDeleted');
}

/** Returns the index of a presented stop in the current version of its item, or -1 if it has been deleted. */
async function findLeftStop(
  { page }: ClassEditor,
  left: LeftSlide,
  item: ClassItem,
): Promise<number> {
  if (deepEqual(left.item, item)) return left.stop;
  const before = stopsOf(await openForEditing(page, left.item));
  const stop = before[left.stop];
  return stop === undefined
    ? 0
    : indexOfSameStop(before, stop, stopsOf(await openForEditing(page, item)));
}

/** Starts the class at its beginning or at the selected stop. Leaving presenter mode returns to the editor. */
export async function presentClass(
  editor: ClassEditor,
  from: 'start' | 'selection',
): Promise<void> {
  const { page, place } = editor;
  const [item, index] =
    from === 'start' ? [0, 0] : [editor.class.order.indexOf(place.itemId), place.stop];
  page.drafts.write(PRESENTED_ITEM_IDS, editor.class.order);
  if (!(await presentClassDocument(page, classDocumentOf(editor.class), Math.max(0, item)))) return;
  const stop = stopsOf(page)[index];
  if (stop !== undefined) page.goToStop(stop);
  returnToEditorAfterPresenting(page);
}
