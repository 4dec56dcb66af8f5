import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../../../src/app/features/course/scenarios/lazy.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { STARTER_SCENARIOS } from '../../../../../src/app/features/course/scenarios/scenario-order.js';
import { shortcutActionFor } from '../../../../../src/app/shell/shortcuts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { activeStops, currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import type { ScenarioName } from '../../../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { loadScenario } from '../../../../../src/teaching/scenarios/load-scenario.js';

const [FIRST, SECOND, THIRD] = STARTER_SCENARIOS;

function present(name: ScenarioName): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openScenario(raftarium, name);
  raftarium.setPresenting(true);
  return raftarium;
}

async function press(raftarium: Raftarium, key: string): Promise<void> {
  shortcutActionFor(raftarium, { key, shiftKey: false })?.();
  await loadScenarios();
}

async function pageDownAtEnd(raftarium: Raftarium): Promise<void> {
  const end = activeStops(raftarium.store.getState()).at(-1);
  if (end !== undefined) raftarium.goToStop(end);
  await press(raftarium, 'PageDown');
}

const positionOf = ({ store }: Raftarium) => [
  store.getState().runDescription?.name,
  currentStop(store.getState())?.place,
];

describe('PageUp at the start of a scenario', () => {
  it('returns to the end of the scenario that PageDown has left', async () => {
    const raftarium = present(FIRST);
    await pageDownAtEnd(raftarium);
    expect(positionOf(raftarium)).toEqual([SECOND, 'start']);
    await press(raftarium, 'PageUp');
    expect(positionOf(raftarium)).toEqual([FIRST, 'end']);
  });

  it('goes back through several scenarios, and stops at the first one that was opened', async () => {
    const raftarium = present(SECOND);
    await pageDownAtEnd(raftarium);
    expect(positionOf(raftarium)).toEqual([THIRD, 'start']);
    await pageDownAtEnd(raftarium);
    for (let i = 0; i < 30; i++) await press(raftarium, 'PageUp');
    expect(positionOf(raftarium)).toEqual([SECOND, 'start']);
  });

  it('returns from the other ending of Figure 8', async () => {
    const raftarium = present('figure-8');
    await pageDownAtEnd(raftarium);
    expect(positionOf(raftarium)[0]).toBe('figure-8-saved');
    for (let i = 0; i < 5; i++) await press(raftarium, 'PageUp');
    expect(positionOf(raftarium)).toEqual(['figure-8', 'end']);
  });

  it('ends Two votes in one term with the same run on servers that have disks', async () => {
    const raftarium = present('two-votes');
    await pageDownAtEnd(raftarium);
    expect(positionOf(raftarium)[0]).toBe('two-votes-saved');
    const [forgetful, saved] = (['two-votes', 'two-votes-saved'] as const).map(
      (name) => loadScenario(name).run.origin,
    );
    expect({ ...saved, preset: 'memory-only' }).toEqual(forgetful);
  });

  it('stays in a scenario that was opened in another way', async () => {
    const raftarium = present(FIRST);
    await pageDownAtEnd(raftarium);
    openScenario(raftarium, THIRD);
    await press(raftarium, 'PageUp');
    expect(positionOf(raftarium)).toEqual([THIRD, 'start']);
  });
});
