import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import type { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  addCurrentRun,
  addItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { stopsOf } from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import {
  addStopAtPlayhead,
  applyViewToItem,
  deleteStop,
  duplicateStop,
  saveStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import {
  shownStyleOf,
  withStyle,
} from '../../../../../src/app/features/teacher-tools/class-editor/stop-styles.js';
import { showsTextAlone, stopViewOf } from '../../../../../src/app/store/modes/authored-picture.js';
import { currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { encodeClassLink } from '../../../../../src/formats/class-link.js';
import { collectSpaceTimeData } from '../../../../../src/teaching/explain/space-time-data.js';
import {
  openItemNamed,
  statesAtStops,
  textAtStop,
  openMovesAsItem,
} from '../../../../support/drafted-class.js';
import { editRun, installEditorStorage, openTab, shownStops, typeAt } from './editor-tabs.js';

installEditorStorage();

/** Opens the selected item as a class does, after a trip through its link. */
async function presented(editor: ClassEditor): Promise<Raftarium> {
  return openItemNamed(
    (await encodeClassLink({ name: '', items: [editor.state.selected!.item] }))!,
  );
}

async function presentedViews(editor: ClassEditor): Promise<readonly string[]> {
  const page = await presented(editor);
  return stopsOf(page).map((stop) => {
    page.goToStop(stop);
    const state = page.store.getState();
    return showsTextAlone(state) ? 'text' : stopViewOf(state);
  });
}

describe('The picture of a stop', () => {
  it.each(['replication', 'space-time'] as const)(
    'is %s if the run was made there',
    async (view) => {
      const editor = await openTab();
      editor.page.seekBy(500);
      editor.page.showView(view);
      await addCurrentRun(editor);
      saveStop(editor, withStyle(shownStops(editor)[1]!, { view: 'cluster' }));
      expect(await presentedViews(editor)).toEqual(
        shownStops(editor).map((_, i) => (i === 1 ? 'cluster' : view)),
      );
    },
  );

  it('is Values if the run was made with Values open, and can then be changed', async () => {
    const editor = await openTab();
    editor.page.seekBy(500);
    editor.page.showLogView('values');
    await addCurrentRun(editor);
    saveStop(editor, withStyle(shownStops(editor)[1]!, { view: 'cluster' }));
    expect(stopViewOf(editor.state.scratch!.store.getState())).toBe('cluster');
    expect(await presentedViews(editor)).toEqual(
      shownStops(editor).map((_, i) => (i === 1 ? 'cluster' : 'values')),
    );
  });

  it.each([
    ['replication', 'values', 'values'],
    ['figure-1', 'logs', 'cluster'],
  ] as const)('of the scenario %s follows a switch to %s', async (name, logView, view) => {
    const editor = await openTab();
    openScenario(editor.page, name);
    editor.page.showLogView(logView);
    await addCurrentRun(editor);
    expect(new Set(await presentedViews(editor))).toEqual(new Set([view]));
  });

  it('can be Roles or Values for one stop', async () => {
    const editor = await editRun();
    saveStop(editor, withStyle(shownStops(editor)[0]!, { view: 'roles' }));
    saveStop(editor, withStyle(shownStops(editor)[1]!, { view: 'values' }));
    expect((await presentedViews(editor)).slice(0, 3)).toEqual(['roles', 'values', 'cluster']);
  });

  it('changes for that stop alone, or for the whole item', async () => {
    const editor = await editRun();
    saveStop(editor, withStyle(shownStops(editor)[0]!, { view: 'text' }));
    saveStop(editor, withStyle(shownStops(editor)[1]!, { view: 'space-time' }));
    expect((await presentedViews(editor)).slice(0, 3)).toEqual(['text', 'space-time', 'cluster']);
    applyViewToItem(editor, 'replication');
    expect(new Set(await presentedViews(editor))).toEqual(new Set(['replication']));
  });

  it('stays when the stop from which it was inherited is deleted', async () => {
    const editor = await openTab();
    await addItem(editor, { scenario: 'figure-7' });
    deleteStop(editor, 1);
    const styles = statesAtStops(await presented(editor)).map(shownStyleOf);
    expect(styles).toEqual(styles.map(() => ({ view: 'replication', entries: 'terms' })));
  });
});

it.each([
  ['values', ['7', '7', '7']],
  ['logs', ['1', '1', '7']],
] as const)('With %s open, the last drafted stop has the values %j', async (logView, values) => {
  const editor = await openTab();
  editor.page.seekBy(750);
  editor.page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 7' });
  editor.page.showLogView(logView);
  await addCurrentRun(editor);
  const { servers } = statesAtStops(await presented(editor)).at(-1)!.moment.world;
  expect(servers.map(({ machine }) => machine.get('x'))).toEqual(values);
});

describe.each([2, -1])('A duplicate of stop %i', (position) => {
  async function questionAndAnswer(): Promise<Raftarium> {
    const editor = await editRun();
    const { number } = shownStops(editor).at(position)!;
    duplicateStop(editor, number);
    typeAt(editor, number, 'Q');
    typeAt(editor, number + 1, 'A');
    const page = await presented(editor);
    page.goToStop(stopsOf(page)[number - 1]!);
    return page;
  }

  it.each(['stepByStop', 'stepOver'] as const)(
    'is reached in both directions by %s',
    async (press) => {
      const page = await questionAndAnswer();
      const titleAfter = (direction: 1 | -1) => {
        page[press](direction);
        return currentStop(page.store.getState())?.title;
      };
      let first;
      for (let i = 0; i < 50 && first === undefined; i++) first = titleAfter(1);
      expect([first, titleAfter(1), titleAfter(-1)]).toEqual(['Q', 'A', 'Q']);
    },
  );

  it('follows its original during playback', async () => {
    const page = await questionAndAnswer();
    const titles: unknown[] = [];
    page.play();
    for (let frame = 0; frame < 300; frame++) {
      page.tick(200, frame * 200);
      const title = currentStop(page.store.getState())?.title;
      if (title !== undefined && title !== titles.at(-1)) titles.push(title);
    }
    expect(titles).toEqual(['Q', 'A']);
  });
});

it('selects the copy of a duplicated stop', async () => {
  const editor = await editRun();
  duplicateStop(editor, 2);
  expect(currentStop(editor.state.scratch!.store.getState())?.number).toBe(3);
});

it('gives an added stop an explanation', async () => {
  const editor = await editRun();
  editor.state.scratch?.seekBy(5);
  addStopAtPlayhead(editor);
  expect(textAtStop(editor.state.scratch!.store.getState()).why).not.toBe('');
});

it('draws no message on a title page that comes before an action in the same millisecond', async () => {
  const page = await openMovesAsItem([{ do: 'time-out', node: 'S1' }, 100]);
  const untilStart = { ...page.branch(), tip: page.run().at(0, 0) };
  expect(collectSpaceTimeData(page.run(), untilStart, 0, 100).flights).toEqual([]);
});

it('says that a timeout was staged only if it was', async () => {
  for (const staged of [[], [{ do: 'time-out', node: 'S1' }]] as const) {
    const [first] = statesAtStops(await openMovesAsItem([...staged, 400]));
    expect(textAtStop(first!).why.includes('was forced to run out')).toBe(staged.length > 0);
  }
});
