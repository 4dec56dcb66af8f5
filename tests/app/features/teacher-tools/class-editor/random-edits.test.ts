/* Random edits, compared with a model that keeps a copy of all classes for each change. */
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { CLASSES_TO_EDIT } from '../../../../../src/app/features/presenting/class/editor-drafts.js';
import { classDocumentOf } from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import {
  createClass,
  deleteClass,
  duplicateClass,
  importClass,
  openClassEditor,
  renameClass,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import type { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  addItem,
  moveItem,
  removeItem,
  renameItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { deleteStop } from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import {
  contentOfItem,
  type ClassDocument,
  type ClassItem,
} from '../../../../../src/formats/class-document.js';
import { formatClassFile } from '../../../../../src/formats/class-file.js';
import { decodeClassLink, encodeClassLink } from '../../../../../src/formats/class-link.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { sampleSize } from '../../../../support/sample-size.js';
import { installEditorStorage, openTab, reload, typeAt } from './editor-tabs.js';

installEditorStorage();

interface ModelItem {
  title: string;
  /** The time and the typed headline of each stop after the title page. */
  stops: [number, unknown][];
}
interface ModelClass {
  name: string;
  items: ModelItem[];
}
type Model = Record<string, ModelClass>;

const TIMES = [100, 200, 300, 400];
const runTitled = (title: string): ClassItem => {
  const stops = TIMES.map((at) => ({ at, explains: 'event' }));
  return {
    title,
    run: { raftarium: 11, seed: 1, title, stops: stops.slice(0, -1), end: stops.at(-1) },
  };
};

const summarize = ({ name, items }: ClassDocument): ModelClass => ({
  name,
  items: items.map((item) => {
    const { stops = [], end } = contentOfItem(item).document!.runDescription!;
    return { title: item.title!, stops: [...stops, end!].map(({ at, title }) => [at, title]) };
  }),
});

interface Turn {
  readonly editor: ClassEditor;
  /** A copy of the model to change, its selected class, and the index of the selected item. */
  readonly model: Model;
  readonly shown: ModelClass;
  readonly at: number;
  readonly choice: number;
  readonly text: string;
}

/** Each edit is made both in the editor and in the model. */
const EDITS: Record<string, (turn: Turn) => unknown> = {
  async addItem({ editor, shown, text }) {
    await addItem(editor, runTitled(text));
    shown.items.push({ title: text, stops: TIMES.map((at) => [at, undefined]) });
  },
  async moveItem({ editor, shown: { items }, at, choice }) {
    const to = choice % items.length;
    await moveItem(editor, editor.place.itemId, to);
    items.splice(to, 0, ...items.splice(at, 1));
  },
  async removeItem({ editor, shown, at }) {
    await removeItem(editor, editor.place.itemId);
    shown.items.splice(at, 1);
  },
  renameItem({ editor, shown, at, text }) {
    renameItem(editor, text);
    shown.items[at]!.title = text;
  },
  type({ editor, shown, at, choice, text }) {
    const { stops } = shown.items[at]!;
    typeAt(editor, 1 + (choice % stops.length), text);
    stops[choice % stops.length]![1] = text;
  },
  deleteStop({ editor, shown, at, choice }) {
    const { stops } = shown.items[at]!;
    deleteStop(editor, 1 + (choice % stops.length));
    if (stops.length > 1) stops.splice(choice % stops.length, 1);
  },
  renameClass({ editor, shown, text }) {
    renameClass(editor, text);
    shown.name = text;
  },
  async createClass({ editor, model }) {
    await createClass(editor);
    model[editor.place.classId] = { name: editor.class.name, items: [] };
  },
  async duplicateClass({ editor, model, shown }) {
    await duplicateClass(editor);
    model[editor.place.classId] = { ...structuredClone(shown), name: editor.class.name };
  },
  async deleteClass({ editor, model }) {
    delete model[editor.place.classId];
    await deleteClass(editor);
  },
  // A class that comes back from its file or link is identical, so nothing is added.
  async throughFile({ editor }) {
    editor.page.drafts.write(CLASSES_TO_EDIT, [formatClassFile(classDocumentOf(editor.class))]);
    await openClassEditor(editor);
    expect(editor.state.notice).toBe('classFound');
  },
  async throughLink({ editor, shown }) {
    const { document } = await decodeClassLink(
      (await encodeClassLink(classDocumentOf(editor.class)))!,
    );
    expect(summarize(document)).toEqual(shown);
    await importClass(editor, document);
  },
};

/** Selects a class and an item, and edits it. If there is none, adds one instead. Returns the changed model. */
async function edit(
  editor: ClassEditor,
  before: Model,
  name: string,
  choice: number,
  text: string,
): Promise<Model> {
  const model = structuredClone(before);
  const ids = Object.keys(model);
  const classId = ids[choice % ids.length] ?? '';
  const shown = model[classId] ?? { name: '', items: [] };
  const at = Math.floor(choice / 7) % shown.items.length;
  await editor.show({ classId });
  await editor.show({ itemId: editor.class.order[at] ?? '' });
  const addition = ids.length === 0 ? 'createClass' : 'addItem';
  await EDITS[shown.items.length === 0 ? addition : name]!({
    editor,
    model,
    shown,
    at,
    choice,
    text,
  });
  return model;
}

const turn = fc.tuple(
  fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom(...Object.keys(EDITS)) },
    fc.constantFrom('undo', 'undo', 'redo', 'reload'),
  ),
  fc.nat(1000),
  fc.constantFrom('Who?', 'a, b/c&d', '50% ~2c', '<b>选举', 'é "x".'),
);

async function expectMatchWithModel(
  turns: readonly (readonly [string, number, string])[],
): Promise<void> {
  vi.stubGlobal('localStorage', new MemoryStorage());
  let editor = await openTab();
  const versions: Model[] = [{}];
  let now = 0;
  for (const [i, [name, choice, text]] of turns.entries()) {
    if (name === 'reload') editor = await reload();
    else if (name === 'undo' || name === 'redo') {
      await editor.step(name);
      now = name === 'undo' ? Math.max(0, now - 1) : Math.min(now + 1, versions.length - 1);
    } else {
      const model = await edit(editor, versions[now]!, name, choice, `${i}${text}`);
      if (JSON.stringify(model) !== JSON.stringify(versions[now]))
        versions.splice(++now, Infinity, model);
    }
    const stored = editor.library
      .list()
      .map((one) => [one.id, summarize(classDocumentOf(one.stored))]);
    expect(Object.fromEntries(stored)).toEqual(versions[now]);
    expect([editor.history.canUndo, editor.history.canRedo]).toEqual([
      now > 0,
      now < versions.length - 1,
    ]);
  }
}

const series = fc.array(turn, { minLength: 40, maxLength: 40 });

const matchesModel = fc.property(series, expectMatchWithModel);

it('matches the model in a few series of edits', () =>
  expect(fc.assert(matchesModel, { numRuns: 2, seed: 2 })).resolves.toBeUndefined());

it('matches the model in many series of edits', { tags: 'slow' }, () =>
  expect(
    fc.assert(matchesModel, { numRuns: sampleSize(12, 60), seed: 60 }),
  ).resolves.toBeUndefined(),
);
