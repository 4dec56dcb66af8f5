import { describe, expect, it } from 'vitest';
import { handleEscapeKey } from '../../../../src/app/shell/escape-key.js';
import { shortcutActionFor } from '../../../../src/app/shell/shortcuts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { currentPageMode } from '../../../../src/app/store/modes/page-modes.js';
import { openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import type { ScenarioName } from '../../../../src/teaching/scenarios/scenario-names.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

function openFreePlay(): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  raftarium.seekBy(500);
  return raftarium;
}

function openScenario(raftarium: Raftarium, name: ScenarioName = 'replication'): void {
  const runDescription = { name, title: null, watch: null, expect: null };
  openRunDocument(raftarium, { ...loadScenario(name), runDescription });
}

/** A sheet over a tool, on a detour, in presenter mode, in a scenario. */
function openFiveModes(): Raftarium {
  const raftarium = openFreePlay();
  openScenario(raftarium);
  raftarium.setPresenting(true);
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.setTool({ name: 'by-hand' });
  raftarium.toggleSheet('help');
  return raftarium;
}

const modeOf = ({ store }: Raftarium) => currentPageMode(store.getState());

/** The mode after each of six presses. */
const modesAfter = (raftarium: Raftarium, press: () => void) =>
  Array.from({ length: 6 }, () => {
    press();
    return modeOf(raftarium);
  });

describe('Exit', () => {
  it('leaves one level at a time', () => {
    const raftarium = openFiveModes();
    const modes = modesAfter(raftarium, () => raftarium.exit());
    expect(modes).toEqual(['tool', 'detour', 'presenting', 'content', null, null]);
  });

  it.each([null, 'replication'] as const)(
    'leaves a scenario before presenter mode if it was opened later (over %s)',
    (first) => {
      const raftarium = openFreePlay();
      if (first !== null) openScenario(raftarium, first);
      raftarium.setPresenting(true);
      openScenario(raftarium, 'figure-8');
      // Opening the lecturer's window does this again.
      raftarium.setPresenting(true);
      handleEscapeKey(raftarium);
      expect(modeOf(raftarium)).toBe('content');
      raftarium.exit();
      expect(raftarium.store.getState()).toMatchObject({ presenting: true, runDescription: null });
      expect(raftarium.playhead().time).toBe(500);
      raftarium.exit();
      expect(modeOf(raftarium)).toBeNull();
    },
  );

  it.each([true, false])(
    'returns from scenarios to the free play that was left (playing: %s)',
    (playing) => {
      const raftarium = openFreePlay();
      raftarium.setSpeed(1);
      if (playing) raftarium.play();
      const [run, playhead] = [raftarium.run(), raftarium.playhead()];
      openScenario(raftarium);
      openScenario(raftarium, 'figure-8');
      raftarium.exit();
      expect(raftarium.run()).toBe(run);
      expect(raftarium.playhead()).toBe(playhead);
      expect(raftarium.store.getState()).toMatchObject({ playing, speed: 1, previousRun: null });
    },
  );

  it('is repeated until free play when the logo is clicked', () => {
    const raftarium = openFiveModes();
    raftarium.exitAll();
    expect(modeOf(raftarium)).toBeNull();
    expect(raftarium.playhead().time).toBe(500);
  });

  it('leaves every mode on a logo click, even if a counterexample has suspended a detour', () => {
    const raftarium = openFreePlay();
    openScenario(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.showCounterexample(DEFAULT_RUN_ORIGIN);
    raftarium.exitAll();
    expect(modeOf(raftarium)).toBeNull();
  });
});

describe('A counterexample', () => {
  it('exits to Break it, and restores the user’s own run', () => {
    const raftarium = openFreePlay();
    const run = raftarium.run();
    for (const seed of [1, 2]) {
      raftarium.showCounterexample({ ...DEFAULT_RUN_ORIGIN, seed });
      raftarium.seekBy(500);
    }
    expect(modeOf(raftarium)).toBe('counterexample');
    raftarium.exit();
    expect(raftarium.run()).toBe(run);
    expect(raftarium.store.getState().sheet).toBe('break-it');
    raftarium.exit();
    expect(modeOf(raftarium)).toBeNull();
  });

  it('exits without opening Break it when the logo is clicked', () => {
    const raftarium = openFreePlay();
    raftarium.setPresenting(true);
    raftarium.showCounterexample(DEFAULT_RUN_ORIGIN);
    raftarium.exitAll();
    expect(modeOf(raftarium)).toBeNull();
  });
});

describe('Escape', () => {
  it('first clears the selection', () => {
    const raftarium = openFreePlay();
    openScenario(raftarium);
    raftarium.inspect({ kind: 'node', id: 'S1' });
    handleEscapeKey(raftarium);
    expect(raftarium.store.getState()).toMatchObject({ selection: null, tab: 'story' });
    expect(modeOf(raftarium)).toBe('content');
    handleEscapeKey(raftarium);
    expect(modeOf(raftarium)).toBeNull();
  });

  it('never leaves presenter mode', () => {
    const raftarium = openFiveModes();
    const modes = modesAfter(raftarium, () => handleEscapeKey(raftarium));
    expect(modes).toEqual(['tool', 'detour', ...Array<string>(4).fill('presenting')]);
  });

  it('returns from a demonstration to its sheet, also in presenter mode', () => {
    const raftarium = openFreePlay();
    raftarium.setPresenting(true);
    const suspended = raftarium.captureRun();
    openScenario(raftarium);
    raftarium.showDemonstration(suspended, { sheet: 'logs' });
    handleEscapeKey(raftarium);
    expect(raftarium.store.getState()).toMatchObject({ sheet: 'logs', presenting: true });
  });
});

describe('A sheet', () => {
  it('pauses a playing run, and resumes it on closing', () => {
    const raftarium = openFreePlay();
    raftarium.play();
    raftarium.toggleSheet('setup');
    raftarium.tick(100, 0);
    expect(raftarium.playhead().time).toBe(500);
    raftarium.exit();
    raftarium.tick(100, 100);
    expect(raftarium.playhead().time).toBeGreaterThan(500);
  });

  it.each([' ', 'ArrowRight'])('disables the run’s shortcut "%s"', (key) => {
    const raftarium = openFreePlay();
    expect(shortcutActionFor(raftarium, { key, shiftKey: false })).not.toBeNull();
    raftarium.toggleSheet('help');
    expect(shortcutActionFor(raftarium, { key, shiftKey: false })).toBeNull();
  });
});

it('A changed scenario is no longer offered as the previous run once it is open again', () => {
  const raftarium = scenarioAt('replication');
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.exitAll();
  expect(raftarium.store.getState().previousRun).not.toBeNull();
  raftarium.returnToPreviousRun();
  expect(raftarium.store.getState().previousRun).toBeNull();
});
