// @module-tag slow
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openRelatedScenario } from '../../../src/app/features/course/scenarios/open-related-scenario.js';
import { openClassFromHash } from '../../../src/app/features/presenting/class/open-class.js';
import { shortcutActionFor } from '../../../src/app/shell/shortcuts.js';
import { activeStops, currentStop } from '../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { fakeHistory } from '../../support/fake-history.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

beforeEach(() => {
  vi.stubGlobal('document', { querySelector: () => null });
  const location = new URL('https://raftarium.example/');
  vi.stubGlobal('window', { history: fakeHistory(location), location });
});

afterEach(() => void vi.unstubAllGlobals());

async function presentClass(): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1 }, { ...returningVisitorPreferences, stepSize: 'event' });
  await openClassFromHash(page, '#class=scenario/replication,scenario/leader-crash');
  return page;
}

/** Presses a key. If that plays towards a stop, a second press jumps there. */
async function press(page: Raftarium, key: string, shiftKey = false): Promise<void> {
  shortcutActionFor(page, { key, shiftKey })?.();
  if (page.store.getState().playing) shortcutActionFor(page, { key, shiftKey })?.();
  await vi.dynamicImportSettled();
}

const eventsOf = (page: Raftarium): number => page.playhead().moment.world.events;

it('→ and ← move between the stops of a presented class, and across its items', async () => {
  const page = await presentClass();
  const state = () => page.store.getState();
  const stops = activeStops(state());
  for (const stop of stops.slice(1)) {
    await press(page, 'ArrowRight');
    expect(currentStop(state())).toBe(stop);
  }
  await press(page, 'ArrowRight');
  expect(state().activeClass?.at).toBe(1);
  await press(page, 'ArrowLeft');
  await press(page, 'ArrowLeft');
  expect([state().activeClass?.at, currentStop(state())?.number]).toEqual([
    0,
    stops.at(-2)?.number,
  ]);
});

it.each(
  Object.entries({
    'an action': (page: Raftarium) => page.dispatch({ do: 'kill', node: 'S1' }),
    'another scenario': (page: Raftarium) => openRelatedScenario(page, 'split-vote'),
  }),
)('→ takes one step on the detour of %s', async (_, startDetour) => {
  const page = await presentClass();
  startDetour(page);
  page.pause();
  const before = eventsOf(page);
  await press(page, 'ArrowRight');
  expect(eventsOf(page)).toBe(before + 1);
});

it('Shift+PageDown ends the class from a detour in its last item', async () => {
  const page = await presentClass();
  await press(page, 'PageDown', true);
  page.dispatch({ do: 'kill', node: 'S1' });
  page.pause();
  await press(page, 'PageDown', true);
  const state = page.store.getState();
  expect(state.activeClass?.slideAt(state)).toBe('end');
});
