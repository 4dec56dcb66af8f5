import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../src/app/features/course/scenarios/open-scenario.js';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { formatRunFile } from '../../../src/formats/run-file.js';
import { openLastVisitRun, readLastVisitRun } from '../../../src/app/store/runs/last-visit-run.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { MemoryStorage } from '../../support/memory-storage.js';
import { BrowserTab } from '../../support/browser-tab.js';

const crash = ({ page }: BrowserTab, node: string): void => page.dispatch({ do: 'kill', node });

const fileOf = ({ page }: BrowserTab): string => formatRunFile(toRunDocument(page));

/** A tab in which the user has acted, and the file of that run. */
function openUsedTab(local?: MemoryStorage): readonly [BrowserTab, string] {
  const tab = new BrowserTab(local);
  tab.page.seekBy(500);
  crash(tab, 'S1');
  return [tab, fileOf(tab)];
}

describe('After a reload', () => {
  it('Undo does nothing if no run was replaced', async () => {
    const [tab, own] = openUsedTab();
    await tab.reload();
    tab.page.undo();
    expect(fileOf(tab)).toBe(own);
  });

  it(
    'Undo and Redo switch between two runs, skipping unmodified runs and individual actions',
    { tags: 'slow' },
    async () => {
      const [tab, first] = openUsedTab();
      tab.page.startOver();
      for (let i = 0; i < 250; i++) crash(tab, 'S2');
      const second = fileOf(tab);
      await tab.reload();
      tab.page.undo();
      expect(fileOf(tab)).toBe(first);
      await tab.reload();
      tab.page.redo();
      expect(fileOf(tab)).toBe(second);
      for (const seed of [7, 8, 9]) tab.page.startNewRun({ seed });
      await tab.reload();
      tab.page.undo();
      expect(fileOf(tab)).toBe(second);
    },
  );

  it('both a changed scenario and the user’s own run are still there', async () => {
    const [tab, own] = openUsedTab();
    openScenario(tab.page, 'leader-crash');
    crash(tab, 'S2');
    const tried = tab.page.run().toData();
    openScenario(tab.page, 'figure-8');
    await tab.reload();
    tab.page.returnToPreviousRun();
    expect(tab.page.run().toData()).toEqual(tried);
    tab.page.exitAll();
    expect(fileOf(tab)).toBe(own);
  });

  it('the run survives another reload before the page has saved it', async () => {
    const [tab, own] = openUsedTab();
    await tab.reload();
    await tab.load();
    expect(fileOf(tab)).toBe(own);
  });

  it.each([
    ['own', 'own', 'undo'],
    ['own', 'scenario', 'exitAll'],
    ['scenario', 'own', 'returnToPreviousRun'],
    ['scenario', 'scenario', 'returnToPreviousRun'],
  ] as const)(
    'an earlier release’s previous run (%s, before %s) is reached by %s',
    { tags: 'slow' },
    async (first, second, wayBack) => {
      const [previous, open] = [first, second].map((kind, i) => {
        const old = new BrowserTab();
        if (kind === 'scenario') openScenario(old.page, 'leader-crash');
        crash(old, `S${i + 1}`);
        return fileOf(old);
      });
      const tab = new BrowserTab();
      tab.session.setItem('raftarium.run', JSON.stringify([false, open, '', previous, null]));
      await tab.load();
      expect(fileOf(tab)).toBe(open);
      tab.page[wayBack]();
      expect(fileOf(tab)).toBe(previous);
    },
  );
});

it('Make leader continues when the user reloads and then writes', async () => {
  const tab = new BrowserTab();
  tab.page.seekBy(1000);
  crash(tab, 'S1');
  tab.page.sendClientRequest('SET x = 1');
  tab.page.seekBy(300);
  tab.page.dispatch({ do: 'restart', node: 'S1' });
  tab.page.makeLeader('S1');
  await tab.reload();
  tab.page.sendClientRequest('SET y = 2');
  tab.page.seekBy(2000);
  expect(findLeader(tab.page.playhead().moment.world)?.id).toBe('S1');
  expect(tab.page.run().branches).toHaveLength(1);
});

describe('The run of the last visit', () => {
  it('is not offered in the tab that made it', async () => {
    const [tab] = openUsedTab();
    await tab.reload();
    expect(readLastVisitRun()).toBeNull();
  });

  it('can be restored after an open scenario, a visit without actions, and actions in a new tab', async () => {
    const local = new MemoryStorage();
    const [first, file] = openUsedTab(local);
    openScenario(first.page, 'figure-8');
    await first.reload();
    await new BrowserTab(local).reload();
    const tab = new BrowserTab(local);
    crash(tab, 'S2');
    await tab.reload();
    const newer = fileOf(tab);
    await openLastVisitRun(tab.page, readLastVisitRun()!);
    expect(fileOf(tab)).toBe(file);
    tab.page.undo();
    expect(fileOf(tab)).toBe(newer);
  });
});
