import { afterEach, beforeEach, vi } from 'vitest';
import { openClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import { addCurrentRun } from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { stopsOf } from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { saveStop } from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import { withTypedText } from '../../../../../src/app/features/teacher-tools/class-editor/stop-editing.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import type { StoryStop } from '../../../../../src/teaching/scenarios/story-items.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

/** Gives each test empty storage. */
export function installEditorStorage(): void {
  beforeEach(async () => {
    vi.stubGlobal('localStorage', new MemoryStorage());
    await loadLanguage('en');
  });
  afterEach(() => void vi.unstubAllGlobals());
}

/** Opens the editor with the session storage of the latest tab. */
export async function reload(): Promise<ClassEditor> {
  const editor = new ClassEditor(createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences));
  await openClassEditor(editor);
  return editor;
}

export function openTab(session = new MemoryStorage()): Promise<ClassEditor> {
  vi.stubGlobal('sessionStorage', session);
  return reload();
}

/** Opens a tab, and adds a run with an election and a crash. */
export async function editRun(): Promise<ClassEditor> {
  const editor = await openTab();
  editor.page.seekBy(500);
  editor.page.dispatch({ do: 'kill', node: 'S1' });
  await addCurrentRun(editor);
  return editor;
}

export const shownStops = (editor: ClassEditor): readonly StoryStop[] =>
  stopsOf(editor.state.scratch);
export const timesOf = (editor: ClassEditor): readonly number[] =>
  shownStops(editor).map(({ at }) => at);
export const typedHeadlines = (editor: ClassEditor): readonly unknown[] =>
  shownStops(editor)
    .map(({ title }) => title)
    .filter(Boolean);

/** Types a text letter by letter, and leaves the field. */
export function typeAt(
  editor: ClassEditor,
  index: number,
  text: string,
  field: 'title' | 'why' = 'title',
): void {
  for (let length = Math.min(1, text.length); length <= text.length; length++)
    editor.type(() =>
      saveStop(editor, withTypedText(shownStops(editor).at(index)!, field, text.slice(0, length))),
    );
  editor.history.endTyping();
}
