import { describe, expect, it } from 'vitest';
import { startManualMode } from '../../../src/app/features/controls/faults/fault-tools.js';
import { togglePredictionMode } from '../../../src/app/features/controls/predict/prediction-mode.js';
import { openScenario } from '../../../src/app/features/course/scenarios/open-scenario.js';
import { toggleNodeView } from '../../../src/app/features/panels/server-knowledge/toggle-node-view.js';
import { openBugRepro } from '../../../src/app/features/panels/violations/open-bug-repro.js';
import { currentPageMode } from '../../../src/app/store/modes/page-modes.js';
import { activeStops, nextStop } from '../../../src/app/store/playback/scenario-stops.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { BrowserTab } from '../../support/browser-tab.js';
import { crash } from '../../support/short-runs.js';

type Move = (page: Raftarium) => void;

const stateOf = (page: Raftarium) => page.store.getState();
const goToNextStop: Move = (page) => page.goToStop(nextStop(stateOf(page))!);

const stopOfBug: Move = (page) => {
  openBugRepro(page, 'reply-success-ignored');
  // In a demonstration, only an action in the past starts a detour.
  for (const stop of activeStops(stateOf(page)).slice(1).toReversed()) page.goToStop(stop);
};

const stopOfScenario: Move = (page) => {
  openScenario(page, 'leader-crash');
  goToNextStop(page);
};

const answer: Move = (page) => {
  const own = page.captureRun();
  stopOfScenario(page);
  page.showDemonstration(own, { sheet: 'setup' });
};

const crashS1: Move = (page) => page.dispatch(crash('S1'));

/** Leaves one mode after the other, and returns what the user sees in each. */
function exitOneByOne(page: Raftarium): unknown[] {
  const state = stateOf(page);
  const [mode, { sheet, moment, isAtStop }] = [currentPageMode(state), state];
  const seen = { mode, sheet, events: moment.world.events, isAtStop, stops: activeStops(state) };
  page.exit();
  return mode === null ? [seen] : [seen, ...exitOneByOne(page)];
}

describe('A reload', () => {
  it.each<[string, readonly Move[]]>([
    ['counterexample', [stopOfBug]],
    ['detour', [stopOfBug, crashS1]],
    ['demonstration', [answer]],
    ['detour', [answer, crashS1]],
    ['predict', [togglePredictionMode]],
    ['tool', [stopOfScenario, startManualMode]],
    ['viewpoint', [(page) => toggleNodeView(page, 'S2')]],
  ])('keeps the mode %s, its stops and its way out (%#)', async (mode, moves) => {
    const seen = [];
    for (const reloads of [false, true]) {
      const tab = new BrowserTab();
      tab.page.seekBy(300);
      for (const move of moves) move(tab.page);
      if (reloads) await tab.reload();
      seen.push(exitOneByOne(tab.page));
    }
    expect(seen[0]![0]).toMatchObject({ mode });
    expect(seen[1]).toEqual(seen[0]);
  });

  it('keeps the view, the tab and the wish to play', async () => {
    const tab = new BrowserTab();
    tab.page.showView('space-time');
    tab.page.selectTab('votes');
    tab.page.play();
    tab.page.seekStart();
    await tab.reload();
    const kept = { chosenView: 'space-time', tab: 'votes', playing: false, wantsToPlay: true };
    expect(stateOf(tab.page)).toMatchObject(kept);
  });
});

function leaveDetour(open: Move): readonly [Raftarium, number] {
  const { page } = new BrowserTab();
  open(page);
  crashS1(page);
  page.seekBy(40);
  const { id } = page.branch();
  page.exit();
  goToNextStop(page);
  return [page, id];
}

describe('A detour that is chosen again from the branches', () => {
  it.each([stopOfScenario, stopOfBug])('leads back to the stop that was left (%#)', (open) => {
    const [page, detour] = leaveDetour(open);
    const { lastStop } = stateOf(page);
    page.reopenBranch(detour);
    page.stepBack();
    expect(currentPageMode(stateOf(page))).toBe('detour');
    page.exit();
    expect(stateOf(page)).toMatchObject({ lastStop, isAtStop: true, branch: { id: 0 } });
  });

  it('ends when the scenario’s own branch is chosen', () => {
    const [page, detour] = leaveDetour(stopOfScenario);
    for (const id of [detour, 0]) page.reopenBranch(id);
    expect(currentPageMode(stateOf(page))).toBe('content');
  });
});
