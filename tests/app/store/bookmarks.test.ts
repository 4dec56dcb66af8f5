import { describe, expect, it } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { zhScenarios } from '../../../src/i18n/zh/scenarios.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import type { ScenarioName } from '../../../src/teaching/scenarios/scenario-names.js';
import { currentBookmark } from '../../../src/app/store/view-actions.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/default-run.js';
import { openRunDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

function openScenario(name: ScenarioName, pausesAtBookmarks = true) {
  const raftarium = createRaftarium(
    DEFAULT_RUN_ORIGIN,
    returningVisitorPreferences,
    pausesAtBookmarks,
  );
  const scenario = loadScenario(name);
  const marks = scenario.subject?.marks;
  const subject = { name, title: null, watch: null, expect: null, ...(marks && { marks }) };
  openRunDocument(raftarium, { ...scenario, subject });
  return raftarium;
}

/** Plays a scenario for a while, continuing after each pause, and returns the bookmarks at which it paused. */
function pausedBookmarksOf(
  name: ScenarioName,
  pausesAtBookmarks = true,
): readonly (string | null)[] {
  const raftarium = openScenario(name, pausesAtBookmarks);
  const pauses: (string | null)[] = [];
  for (let now = 0; raftarium.playhead().time < 1400; now += 100) {
    const { playing } = raftarium.store.getState();
    if (!playing && now > 0) pauses.push(currentBookmark(raftarium.store.getState()));
    if (!playing) raftarium.play();
    raftarium.tick(100, now);
  }
  return pauses;
}

describe('A scenario with bookmarks', () => {
  const captions = Object.entries(enScenarios.captions) as [ScenarioName, object][];

  it.each(captions.filter(([name]) => name !== 'figure-8-mistake'))(
    'pauses at each bookmark that has a caption: %s',
    (name, captionByBookmark) => {
      expect(pausedBookmarksOf(name)).toEqual(Object.keys(captionByBookmark));
    },
  );

  it.each(captions.filter(([name]) => name !== 'figure-8-mistake'))(
    'stops at each of those bookmarks when stepping: %s',
    (name, captionByBookmark) => {
      const raftarium = openScenario(name);
      const stops = new Set<string | null>();
      while (raftarium.playhead().time < 1400) {
        raftarium.stepOver(1);
        stops.add(currentBookmark(raftarium.store.getState()));
      }
      expect([...stops].filter((bookmark) => bookmark !== null)).toEqual(
        Object.keys(captionByBookmark),
      );
    },
  );

  it('steps to the election after a link is cut, even with long timeouts', () => {
    const raftarium = openScenario('figure-8');
    const state = () => raftarium.store.getState();
    while (currentBookmark(state()) !== 'c') raftarium.stepOver(1);
    raftarium.dispatch({ do: 'cut', from: 'S1', to: 'S2' });
    const kinds = Array.from({ length: 8 }, () => {
      raftarium.stepOver(1);
      return state().moment.world.event.facts.map(({ kind }) => kind);
    });
    expect(kinds.flat()).toContain('election-started');
  });

  it('plays without stopping when pausing at bookmarks is off', () => {
    expect(pausedBookmarksOf('figure-8', false)).toEqual([]);
  });

  it('has captions for the same bookmarks in both languages', () => {
    for (const [name, captionByBookmark] of captions)
      expect(Object.keys(zhScenarios.captions[name] ?? {})).toEqual(Object.keys(captionByBookmark));
  });
});
