// @module-tag slow
import { expect, it } from 'vitest';
import type { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  addCurrentRun,
  addItem,
  addLinkedItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { momentsAtEnds } from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { openUserFiles } from '../../../../../src/app/features/explore/open-files/open-files.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import type { Moment } from '../../../../../src/core/history/moment.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { runItemOf } from '../../../../../src/formats/class-document.js';
import { installEditorStorage, openTab } from './editor-tabs.js';

installEditorStorage();

/** Returns the moment at the last stop of the stored item. */
const storedEnd = async (): Promise<Moment> => momentsAtEnds((await openTab()).state.scratch!)![1];

const WAYS_TO_ADD = Object.entries({
  'Add to my class': (editor: ClassEditor) => addCurrentRun(editor),
  'a link': (editor: ClassEditor) =>
    addLinkedItem(editor, runItemOf('Mine', toRunDocument(editor.page))),
});

const AGENDA = [
  { at: 500, do: 'kill', node: 'S1' },
  { at: 4000, do: 'request', command: 'SET x = 1' },
  { at: 9000, do: 'restart', node: 'S1' },
];

async function openFile(fields: object): Promise<ClassEditor> {
  const editor = await openTab();
  const file = new File([JSON.stringify({ raftarium: 17, seed: 1, ...fields })], 'run.json');
  expect(await openUserFiles(editor.page, [file])).toBe(true);
  return editor;
}

it.each(WAYS_TO_ADD)('%s plays on until a waiting client has given up', async (_, add) => {
  const editor = await openTab();
  editor.page.seekBy(500);
  const { id } = findLeader(editor.page.playhead().moment.world)!;
  editor.page.dispatch({ do: 'partition', groups: [[id]] });
  editor.page.dispatch({ do: 'request', to: id, command: 'SET x = 1' });
  await add(editor);
  const { open, ended } = (await storedEnd()).record.calls;
  expect([open, ended.last()?.end.answer]).toMatchObject([[], { failure: 'timed-out' }]);
});

it.each(WAYS_TO_ADD)(
  '%s plays the last scheduled action, and the repair after it',
  async (_, add) => {
    await add(await openFile({ agenda: AGENDA }));
    const { agenda, servers } = (await storedEnd()).world;
    expect([agenda, servers.map(({ node }) => node.log.length)]).toEqual([[], [1, 1, 1]]);
  },
);

const UNANSWERED = [
  { at: 50, do: 'time-out', node: 'S1' },
  { at: 500, do: 'partition', groups: [['S1']] },
  { at: 500, do: 'request', to: 'S1', command: 'SET x = 1' },
];

it.each(WAYS_TO_ADD)('%s plays a scenario without an end to its conclusion', async (_, add) => {
  await add(await openFile({ title: 'Cut off', agenda: UNANSWERED }));
  expect((await storedEnd()).record.calls.ended.length).toBe(1);
});

it('keeps the end that an author wrote', async () => {
  await addCurrentRun(
    await openFile({ title: 'Cut off', agenda: UNANSWERED, end: { at: 600, title: 'Wait' } }),
  );
  expect((await storedEnd()).world.time).toBeLessThanOrEqual(600);
});

it('leaves a stored run as short as it was', async () => {
  const editor = await openFile({ agenda: AGENDA });
  await addItem(editor, runItemOf('Mine', toRunDocument(editor.page)));
  expect((await storedEnd()).world.agenda).toHaveLength(2);
});

it.each(WAYS_TO_ADD)(
  '%s refuses a run whose last action comes too late for a class',
  async (_, add) => {
    const editor = await openFile({ agenda: [{ at: 600_001, do: 'kill', node: 'S1' }] });
    await add(editor);
    expect([editor.state.notice, editor.entries]).toEqual(['runTooLong', []]);
  },
);
