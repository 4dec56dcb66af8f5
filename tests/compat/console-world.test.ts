import { describe, expect, it } from 'vitest';
import { createConsoleApi, type ConsoleApi } from '../../src/app/store/console-api.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { CAPABILITY_NAMES } from '../../src/core/raft/capabilities.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { FieldNames } from './field-names.js';

const openConsole = (origin: Origin): ConsoleApi =>
  createConsoleApi(createRaftarium(origin, returningVisitorPreferences));

/** Commands that fill the parts of a world that are empty in a healthy cluster. */
const FAULTS: readonly SimulationCommand[] = [
  { do: 'mistake', mistake: 'match-not-reset', node: 'S1' },
  { do: 'edit', edits: { vote: 'true' } },
  { do: 'time-out', node: 'S1' },
  { do: 'stream', to: 'leader', every: 20 },
  { do: 'request', to: 'S2', command: 'SET y = 1' },
  { do: 'clock', node: 'S2', rate: 1.5 },
  { do: 'link', from: 'S1', to: 'S2', latency: [20, 30], loss: 0.2 },
  { do: 'freeze', node: 'S3' },
  { do: 'cut', from: 'S1', to: 'S2' },
  { do: 'thaw', node: 'S3' },
  { do: 'time-out', node: 'S3' },
  { do: 'kill', node: 'S2' },
  { do: 'weather', strength: 0.5 },
];

describe('window.raftarium', () => {
  it('has the released functions', () => {
    expect(Object.keys(openConsole({ seed: 1 })).toSorted()).toEqual(
      'advance dispatch pause play seek span world'.split(' '),
    );
  });

  it('returns worlds with the released fields', { tags: 'slow' }, async () => {
    const fields = new FieldNames();
    const sample = async (api: ConsoleApi, ms: number) => {
      for (let time = 0; time < ms; time += 5) {
        const world = api.world();
        // Facts have their own test.
        fields.add('world', { ...world, event: { ...world.event, facts: [] } });
        await api.advance(5);
      }
    };
    for (const capability of CAPABILITY_NAMES) {
      await sample(openConsole(loadScenario(`with-${capability}`).run.origin), 700);
    }
    const api = openConsole({ seed: 1 });
    for (const command of FAULTS) {
      api.dispatch(command);
      await sample(api, 100);
    }
    await expect(String(fields)).toMatchFileSnapshot('snapshots/console-world.txt');
  });
});
