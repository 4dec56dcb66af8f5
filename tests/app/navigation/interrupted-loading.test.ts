import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { openScenario } from '../../../src/app/features/course/scenarios/open-scenario.js';
import { openUserFiles } from '../../../src/app/features/explore/open-files/open-files.js';
import { openInitialRun } from '../../../src/app/navigation/open-url.js';
import { saveBrowserTab } from '../../../src/app/navigation/save-browser-tab.js';
import { openSetAsideRun } from '../../../src/app/navigation/set-aside-offer.js';
import { freePlayRunOf } from '../../../src/app/store/playback/suspended-run.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { endOpeningGuard, reportBrokenPage } from '../../../src/app/store/runs/opening-guard.js';
import { readSetAsideRuns } from '../../../src/app/store/runs/set-aside-runs.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { RUN_FILE_LIMITS } from '../../../src/core/history/run-file-limits.js';
import { BrowserTab } from '../../support/browser-tab.js';
import { MemoryStorage } from '../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { runCount } from '../../support/sample-size.js';
import { EDITS, MOVES, NEW_RUNS, OPENINGS, type PageAction } from './page-actions.js';

afterEach(() => void vi.unstubAllGlobals());

/** The start and the actions of the user's own run, however far it has played. */
function ownWork(page: Raftarium): string {
  const { origin, branches } = freePlayRunOf(page.captureRun()).position.run.toData();
  const commands = branches.map(({ actions }) => actions.map(({ timed }) => timed.command.do));
  return JSON.stringify([origin.seed, commands]);
}

const problemsOf = ({ page }: BrowserTab) => page.store.getState().problems.map(({ kind }) => kind);

/** A tab in which the user has acted, and has then left the page. */
function leaveUsedTab(local?: MemoryStorage): readonly [BrowserTab, string] {
  const tab = new BrowserTab(local);
  tab.page.seekBy(500);
  tab.page.dispatch({ do: 'kill', node: 'S1' });
  saveBrowserTab(tab.page);
  return [tab, ownWork(tab.page)];
}

/** Starts to load the page. `prepare` gets its store before any run opens. */
function loadWith(tab: BrowserTab, prepare: (page: Raftarium) => void): Promise<boolean> {
  tab.focus();
  tab.page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  prepare(tab.page);
  return openInitialRun(tab.page);
}

const breakOpening = (page: Raftarium): void =>
  void vi.spyOn(page, 'openRun').mockImplementation(() => {
    throw new Error('broken');
  });

/** Loads and saves a tab, and returns its storage as a crash and as a reload would find it at each stage. */
async function storageAtEachStage(tab: BrowserTab) {
  const stages = { crashed: new Set<string>(), reloaded: new Set<string>() };
  const { session } = tab;
  let isNoting = false;
  function note(): void {
    if (isNoting) return;
    isNoting = true;
    const entries = [...session];
    stages.crashed.add(JSON.stringify(entries));
    window.dispatchEvent(new Event('pagehide'));
    stages.reloaded.add(JSON.stringify([...session]));
    for (const entry of entries) session.set(...entry);
    isNoting = false;
  }
  const spies = (['setItem', 'removeItem'] as const).map((name) =>
    vi.spyOn(session, name).mockImplementation((key: string, value = '') => {
      note();
      MemoryStorage.prototype[name].call(session, key, value);
    }),
  );
  await loadWith(tab, ({ store }) => store.subscribe(note));
  saveBrowserTab(tab.page);
  note();
  for (const spy of spies) spy.mockRestore();
  return stages;
}

function tabWith(storage: string): BrowserTab {
  const tab = new BrowserTab();
  for (const entry of JSON.parse(storage) as [string, string][]) tab.session.set(...entry);
  return tab;
}

/** Loads a page, and opens what it offers until the user has the expected run. Returns their run. */
async function recover(tab: BrowserTab, expected: string): Promise<string> {
  await tab.load();
  for (const run of readSetAsideRuns()) {
    if (ownWork(tab.page) === expected) break;
    expect(problemsOf(tab)).toContain('set-aside');
    await openSetAsideRun(tab.page, run);
  }
  return ownWork(tab.page);
}

/** Returns the storage of each stage from which the user would not get their run back. */
async function findLosingStages(tab: BrowserTab, work: string): Promise<readonly string[]> {
  const { crashed, reloaded } = await storageAtEachStage(tab);
  const losing: string[] = [];
  for (const storage of reloaded) {
    const next = tabWith(storage);
    await next.load();
    if (ownWork(next.page) !== work || problemsOf(next).length > 0) losing.push(storage);
  }
  for (const storage of crashed) {
    // The load that sets the runs aside can be interrupted too.
    const again = await storageAtEachStage(tabWith(storage));
    for (const later of new Set([...again.crashed, ...again.reloaded]))
      if ((await recover(tabWith(later), work)) !== work) losing.push(later);
  }
  return losing;
}

describe('A reload or a crash at any stage of loading and saving', () => {
  it('keeps a short run', async () => {
    expect(await findLosingStages(...leaveUsedTab())).toEqual([]);
  });

  it('keeps the result of random actions', { tags: 'slow' }, async () => {
    const { forward, back, exit } = MOVES;
    const actions: PageAction[] = Object.values({ ...EDITS, ...NEW_RUNS, ...OPENINGS });
    const action = fc.tuple(
      fc.constantFrom<PageAction>(...actions, forward, back, exit),
      fc.nat(999),
    );
    const property = fc.asyncProperty(fc.array(action, { maxLength: 8 }), async (steps) => {
      const [tab] = leaveUsedTab();
      for (const [act, choice] of steps) await act(tab.page, choice);
      saveBrowserTab(tab.page);
      expect(await findLosingStages(tab, ownWork(tab.page))).toEqual([]);
    });
    await fc.assert(property, { numRuns: runCount(15, 200) });
  });
});

/** Reloads, acts, and then takes the offer. Returns the run that opens. Undo must lead back to the run in between. */
async function takeOffer(tab: BrowserTab): Promise<string> {
  await tab.reload();
  expect(problemsOf(tab)).toEqual(['set-aside']);
  tab.page.dispatch({ do: 'kill', node: 'S3' });
  const meanwhile = ownWork(tab.page);
  await openSetAsideRun(tab.page, readSetAsideRuns()[0]!);
  const opened = ownWork(tab.page);
  tab.page.undo();
  expect([ownWork(tab.page), problemsOf(tab), readSetAsideRuns()]).toEqual([meanwhile, [], []]);
  return opened;
}

describe('A saved run is set aside and offered', () => {
  it('if opening it throws', async () => {
    const [tab, work] = leaveUsedTab();
    await expect(loadWith(tab, breakOpening)).rejects.toThrow('broken');
    window.dispatchEvent(new Event('pagehide'));
    await tab.load();
    expect(await takeOffer(tab)).toBe(work);
  });

  it('if the page cannot render it', async () => {
    const [tab, work] = leaveUsedTab();
    await tab.load();
    reportBrokenPage();
    await tab.reload();
    expect(await takeOffer(tab)).toBe(work);
  });

  it('if the user stops its loading', async () => {
    const [tab, work] = leaveUsedTab();
    // Stop clears the progress, so that it is no longer that of this load.
    await loadWith(tab, (page) =>
      vi
        .spyOn(page, 'setLoadProgress')
        .mockImplementationOnce(() => page.store.setState({ loadProgress: { fraction: 0 } })),
    );
    expect(await takeOffer(tab)).toBe(work);
  });

  it('with the reason, if a newer release has saved it', async () => {
    const tab = new BrowserTab();
    const file = '{"raftarium": 999, "seed": 1}';
    tab.session.setItem('raftarium.run', JSON.stringify([false, file, '']));
    await tab.load();
    expect(problemsOf(tab)).toEqual(['set-aside', 'newer']);
    await openSetAsideRun(tab.page, file);
    await tab.reload();
    expect(readSetAsideRuns()).toEqual([file]);
  });

  it('even if storage has no room for a second copy', async () => {
    const [tab, work] = leaveUsedTab();
    tab.session.quota = JSON.stringify([...tab.session]).length;
    await expect(loadWith(tab, breakOpening)).rejects.toThrow('broken');
    await tab.load();
    tab.session.quota = Infinity;
    expect(await takeOffer(tab)).toBe(work);
  });
});

describe('A saved run is not blamed', () => {
  it('for a script that failed to load', async () => {
    const [tab, work] = leaveUsedTab();
    const loading = loadWith(tab, breakOpening);
    window.dispatchEvent(new Event('vite:preloadError'));
    await expect(loading).rejects.toThrow('broken');
    await tab.load();
    expect(ownWork(tab.page)).toBe(work);
  });

  it('for an error after the page has started', async () => {
    const [tab, work] = leaveUsedTab();
    await tab.load();
    endOpeningGuard();
    reportBrokenPage();
    await tab.reload();
    expect(ownWork(tab.page)).toBe(work);
  });
});

describe('A run that grows past a limit', () => {
  const fullRun = JSON.stringify({
    raftarium: 18,
    seed: 5,
    branches: Array.from({ length: RUN_FILE_LIMITS.branches }, (_, i) =>
      i === 0 ? { events: 3 } : { parent: 0, fork: 1, events: 1 },
    ),
  });

  it.each([
    ['open', () => {}],
    ['behind a scenario', (page: Raftarium) => openScenario(page, 'leader-crash')],
  ])('returns to its last valid version, and says so, if it is %s', async (_, leave) => {
    const local = new MemoryStorage();
    const [tab] = leaveUsedTab(local);
    await openUserFiles(tab.page, [new File([fullRun], 'run.json')]);
    const work = ownWork(tab.page);
    tab.page.dispatch({ do: 'kill', node: 'S1' });
    expect(tab.page.run().branches).toHaveLength(RUN_FILE_LIMITS.branches + 1);
    leave(tab.page);
    await tab.reload();
    expect([ownWork(tab.page), problemsOf(tab)]).toEqual([work, ['earlier-version']]);
    expect(JSON.parse(local.parse('raftarium.last-visit') as string).branches).toHaveLength(200);
  });
});

describe('With full storage', () => {
  it('a scenario does not replace the user’s own run', async () => {
    const [tab, work] = leaveUsedTab();
    openScenario(tab.page, 'leader-crash');
    saveBrowserTab(tab.page);
    tab.session.quota = [...tab.session].flat().join('').length - 1;
    tab.session.clear();
    tab.page.exitAll();
    saveBrowserTab(tab.page);
    openScenario(tab.page, 'leader-crash');
    await tab.reload();
    expect(ownWork(tab.page)).toBe(work);
  });

  it('the run of the last visit stays until this tab has a copy of it', () => {
    const local = new MemoryStorage();
    local.setItem('raftarium.last-visit', '"an earlier run"');
    const tab = new BrowserTab(local);
    tab.session.quota = 0;
    tab.page.dispatch({ do: 'kill', node: 'S1' });
    saveBrowserTab(tab.page);
    expect(local.parse('raftarium.last-visit')).toBe('an earlier run');
  });
});
