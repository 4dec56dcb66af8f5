import { afterEach, describe, expect, it, vi } from 'vitest';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { openRunLink } from '../../../../../src/app/features/explore/open-files/open-files.js';
import { presentClassDocument } from '../../../../../src/app/features/presenting/class/open-class.js';
import {
  clipFrames,
  rangeBetweenStops,
  stopsAtRangeEnds,
  withStillEnds,
} from '../../../../../src/app/features/sharing/export/clip-timing.js';
import { copyRun, showClipFrame } from '../../../../../src/app/features/sharing/export/run-copy.js';
import { createStopLinker } from '../../../../../src/app/features/sharing/hand-out/stop-links.js';
import {
  openClassEditor,
  presentClass,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  addCurrentRun,
  addItem,
  moveItem,
  removeItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { stopsOf } from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import {
  deleteStop,
  duplicateStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import { openInitialRun } from '../../../../../src/app/navigation/open-url.js';
import { saveBrowserTab } from '../../../../../src/app/navigation/save-browser-tab.js';
import { currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { createShareLink } from '../../../../../src/app/urls/use-share-link.js';
import { axisOf } from '../../../../../src/core/history/run-axis.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import { BrowserTab } from '../../../../support/browser-tab.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { shownStops, typeAt } from './editor-tabs.js';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const titleOf = (page: Raftarium) => currentStop(page.store.getState())?.title;
const newPage = () => createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

async function openEditor(local = new MemoryStorage()) {
  await loadLanguage('en');
  const tab = new BrowserTab(local);
  const editor = new ClassEditor(tab.page);
  await openClassEditor(editor);
  return { tab, editor, local };
}

/** Presents a slide of a class whose first item has a question and its answer at one moment. A negative position counts from the end of an own run. */
async function presentAt(title: 'Q' | 'A', position = 2) {
  const opened = await openEditor();
  const { editor } = opened;
  if (position >= 0) await addItem(editor, { scenario: 'leader-crash' });
  else {
    editor.page.seekBy(500);
    await addCurrentRun(editor);
  }
  const { number } = shownStops(editor).at(position)!;
  duplicateStop(editor, number);
  typeAt(editor, number, 'Q');
  typeAt(editor, number + 1, 'A');
  await editor.show({ stop: title === 'Q' ? number : number + 1 });
  await presentClass(editor, 'selection');
  expect(titleOf(editor.page)).toBe(title);
  return opened;
}

/** Reloads at the current address, which names the class. */
async function reload(tab: BrowserTab): Promise<void> {
  saveBrowserTab(tab.page);
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: 'reload' } as never]);
  tab.page = newPage();
  tab.page.setPresenting(true);
  await openInitialRun(tab.page);
}

function experiment(page: Raftarium): void {
  page.dispatch({ do: 'kill', node: 'S2' });
  page.seekBy(50);
}

describe.each(['Q', 'A'] as const)('The class returns to the slide %s', (title) => {
  it.each<[string, (page: Raftarium) => void]>([
    ['a detour', (page) => [experiment(page), page.exit()]],
    ['Undo', (page) => [experiment(page), page.undo()]],
    ['1 ms forward and back', (page) => [page.seekBy(1), page.seekBy(-1)]],
    ['1 ms back and forward', (page) => [page.seekBy(-1), page.seekBy(1)]],
    ['1 ms forward and a clicker’s step back', (page) => [page.seekBy(1), page.stepByStop(-1)]],
    ['another scenario', (page) => [openScenario(page, 'figure-8'), page.exit()]],
    [
      'a visit to another branch',
      (page) => {
        experiment(page);
        page.reopenBranch(0);
      },
    ],
  ])('after %s', async (_, leaveAndReturn) => {
    const { page } = (await presentAt(title)).tab;
    leaveAndReturn(page);
    expect(titleOf(page)).toBe(title);
  });

  it('after a reload', async () => {
    const { tab } = await presentAt(title);
    await reload(tab);
    expect(titleOf(tab.page)).toBe(title);
  });

  it.each<[string, (page: Raftarium) => void]>([
    ['a detour', experiment],
    ['another scenario', (page) => openScenario(page, 'figure-8')],
  ])('after a reload during %s', async (_, leave) => {
    const { tab } = await presentAt(title);
    leave(tab.page);
    await reload(tab);
    tab.page.exit();
    expect(titleOf(tab.page)).toBe(title);
  });

  it('through a shared link and a printed link', async () => {
    const { page } = (await presentAt(title)).tab;
    for (const link of [await createShareLink(page), await createStopLinker(page, 'Item')()]) {
      const other = newPage();
      await openRunLink(other, link!.split('#run=')[1]!);
      expect(titleOf(other)).toBe(title);
    }
  });

  it('in a clip, which shows no later slide', async () => {
    const { page } = (await presentAt(title)).tab;
    const [state, { time }] = [page.store.getState(), page.playhead()];
    const [from, to] = rangeBetweenStops(state, time)!;
    const range = { from, to, speed: 1, ...stopsAtRangeEnds(state, [from, to], time) };
    const options = { subject: 'all', language: 'en', theme: 'light' } as const;
    const copy = copyRun(page, options);
    const frames = clipFrames(page, range, 2, options);
    const titles = withStillEnds(frames, axisOf(page.branch()), range, 2).map((frame) => {
      showClipFrame(copy, frame);
      return ['Q', 'A'].find((one) => one === titleOf(copy)) ?? '-';
    });
    expect(titles.join(' ')).toMatch(title === 'Q' ? /^(?!.* A )(?:.* )?Q Q$/ : / (Q )+(A )+A$/);
  });
});

it('End goes to the last slide, if it shares its moment with the one before', async () => {
  const { page } = (await presentAt('A', -1)).tab;
  page.seekStart();
  page.seekEnd();
  expect(titleOf(page)).toBe('A');
});

it('End does not reveal an answer, if the run has only been played to its question', async () => {
  const { editor } = await openEditor();
  await addItem(editor, { scenario: 'figure-8' });
  duplicateStop(editor, 3);
  typeAt(editor, 3, 'Q');
  typeAt(editor, 4, 'A');
  await editor.show({ stop: 3 });
  await presentClass(editor, 'selection');
  editor.page.seekEnd();
  expect(titleOf(editor.page)).toBe('Q');
});

describe('A reload keeps', () => {
  it('the revealed answers of a question about logs', async () => {
    const { tab } = await openEditor();
    const items = [{ title: 'Logs', logs: '1,1,2/1,1/1' }];
    await presentClassDocument(tab.page, { name: '', items }, 0);
    const hidden = () => tab.page.store.getState().logSheet!.hidden;
    const atStart = hidden();
    tab.page.stepLogAnswers(1);
    await reload(tab);
    expect(hidden()).toEqual(atStart.slice(1));
  });

  it('the closing slide', async () => {
    const { tab } = await presentAt('Q');
    tab.page.store.getState().activeClass!.openItem(1);
    await reload(tab);
    const state = tab.page.store.getState();
    expect(state.activeClass!.slideAt(state)).toBe('end');
  });
});

async function exitAfter(edit: (other: ClassEditor) => unknown): Promise<ClassEditor> {
  const { tab, editor, local } = await presentAt('A');
  await edit((await openEditor(local)).editor);
  tab.focus();
  tab.page.setPresenting(false);
  await openClassEditor(editor);
  return editor;
}

describe('If another tab edits the class during a presentation, Exit', () => {
  it('selects the presented slide in its new place', async () => {
    const editor = await exitAfter(async (other) => {
      deleteStop(other, 1);
      await addItem(other, { scenario: 'replication' });
      await moveItem(other, other.class.order[1]!, 0);
    });
    expect(editor.class.order.indexOf(editor.place.itemId)).toBe(1);
    expect(stopsOf(editor.state.scratch)[editor.place.stop]?.title).toBe('A');
  });

  it('says that the presented item was deleted', async () => {
    const editor = await exitAfter(async (other) => {
      await addItem(other, { scenario: 'replication' });
      await removeItem(other, other.class.order[0]!);
    });
    expect(editor.state.notice).toBe('selectionDeleted');
  });
});
