// @module-tag slow
import { expect, it } from 'vitest';
import type { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import { removeItem } from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import {
  deleteStop,
  duplicateStop,
  startAtStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import { editRun, installEditorStorage, openTab, shownStops, typeAt } from './editor-tabs.js';

installEditorStorage();

/** Types "Mine" into the answer of a duplicated stop, and then shows a change by another tab. */
async function typeDuring(change: (other: ClassEditor) => unknown): Promise<ClassEditor> {
  const editor = await editRun();
  duplicateStop(editor, 2);
  typeAt(editor, 3, 'Mine');
  await change(await openTab());
  await editor.showSavedVersion();
  return editor;
}

it.each(
  Object.entries({
    'deletes an earlier stop': (other: ClassEditor) => deleteStop(other, 1),
    'deletes the stop’s twin': (other: ClassEditor) => deleteStop(other, 2),
    'deletes a later stop': (other: ClassEditor) => deleteStop(other, 4),
    'adds an earlier stop': (other: ClassEditor) => duplicateStop(other, 1),
    'duplicates the stop’s twin': (other: ClassEditor) => duplicateStop(other, 2),
    'starts the item later': (other: ClassEditor) => startAtStop(other, 2),
  }),
)('keeps the selected stop when another tab %s', async (_, change) => {
  const editor = await typeDuring(change);
  expect(editor.state.scratch?.store.getState().lastStop?.title).toBe('Mine');
  expect([shownStops(editor)[editor.place.stop]?.title, editor.state.notice]).toEqual([
    'Mine',
    null,
  ]);
});

it.each(
  Object.entries({
    stop: (other: ClassEditor) => deleteStop(other, 3),
    item: (other: ClassEditor) => removeItem(other, other.place.itemId),
  }),
)('says so when another tab deletes the selected %s', async (_, change) => {
  expect((await typeDuring(change)).state.notice).toBe('selectionDeleted');
});
