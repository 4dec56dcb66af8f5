import { describe, expect, it } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { zhScenarios } from '../../../src/i18n/zh/scenarios.js';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';
import type { ScenarioName } from '../../../src/teaching/scenarios/names.js';
import { letterAt } from '../../../src/app/store/view-actions.js';
import { opening } from '../../../src/app/store/default-run.js';
import { openDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { preferences } from '../../support/preferences.js';

function opened(name: ScenarioName, pausesAtLetters = true) {
  const raftarium = createRaftarium(opening, preferences, pausesAtLetters);
  const scenario = scenarioCalled(name);
  const marks = scenario.subject?.marks;
  const subject = { name, title: null, watch: null, expect: null, ...(marks && { marks }) };
  openDocument(raftarium, { ...scenario, subject });
  return raftarium;
}

/** Plays a scenario for a while, continuing after each pause, and returns the bookmarks at which it paused. */
function pausesOf(name: ScenarioName, pausesAtLetters = true): readonly (string | null)[] {
  const raftarium = opened(name, pausesAtLetters);
  const pauses: (string | null)[] = [];
  for (let now = 0; raftarium.playhead().time < 1400; now += 100) {
    const { playing } = raftarium.store.getState();
    if (!playing && now > 0) pauses.push(letterAt(raftarium.store.getState()));
    if (!playing) raftarium.play();
    raftarium.tick(100, now);
  }
  return pauses;
}

describe('A scenario with bookmarks', () => {
  const captions = Object.entries(enScenarios.captions) as [ScenarioName, object][];

  it.each(captions.filter(([name]) => name !== 'figure-8-mistake'))(
    'pauses at each bookmark that has a caption: %s',
    (name, said) => {
      expect(pausesOf(name)).toEqual(Object.keys(said));
    },
  );

  it.each(captions.filter(([name]) => name !== 'figure-8-mistake'))(
    'stops at each of those bookmarks when stepping: %s',
    (name, said) => {
      const raftarium = opened(name);
      const stops = new Set<string | null>();
      while (raftarium.playhead().time < 1400) {
        raftarium.stepOver(1);
        stops.add(letterAt(raftarium.store.getState()));
      }
      expect([...stops].filter((letter) => letter !== null)).toEqual(Object.keys(said));
    },
  );

  it('steps to the election after a link is cut, even with long timeouts', () => {
    const raftarium = opened('figure-8');
    const state = () => raftarium.store.getState();
    while (letterAt(state()) !== 'c') raftarium.stepOver(1);
    raftarium.dispatch({ do: 'cut', from: 'S1', to: 'S2' });
    const kinds = Array.from({ length: 8 }, () => {
      raftarium.stepOver(1);
      return state().moment.world.event.facts.map(({ kind }) => kind);
    });
    expect(kinds.flat()).toContain('election-started');
  });

  it('plays without stopping when pausing at bookmarks is off', () => {
    expect(pausesOf('figure-8', false)).toEqual([]);
  });

  it('has captions for the same bookmarks in both languages', () => {
    for (const [name, said] of captions)
      expect(Object.keys(zhScenarios.captions[name] ?? {})).toEqual(Object.keys(said));
  });
});
