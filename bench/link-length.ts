import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../src/core/simulation/command.js';
import { DEFAULT_PLAYBACK_SPEED } from '../src/app/store/state/playback-speeds.js';
import type { ScenarioDocument } from '../src/teaching/scenarios/scenario-document.js';
import { encodeRunLink } from '../src/formats/run-link.js';
import type { Measurement } from './measurements.js';
import { buildRun } from './workload.js';

/** Measures the length of a run's link, with a user command every 70 ms: requests, crashes, restarts, cut links. */
export async function measureLinks(): Promise<readonly Measurement[]> {
  return Promise.all(
    [10, 20, 100].map(async (commands) => {
      const value = (await encodeRunLink(buildRunWithCommands(commands)))?.length ?? Infinity;
      const target = commands === 20 ? { atMost: 500 } : {};
      return { name: `link.${commands}.characters`, value, unit: '', ...target };
    }),
  );
}

const COMMAND_INTERVAL_MS = 70;

/** A run with this number of user commands. */
export function buildRunWithCommands(commands: number): ScenarioDocument {
  const run = buildRun(
    (n) => ({ at: 400 + n * COMMAND_INTERVAL_MS, command: nthCommand(n) }),
    (_, count) => count === commands,
  );
  const { events, time } = run.branch(0).tip.world;
  const view = { branch: 0, events, time, speed: DEFAULT_PLAYBACK_SPEED, selected: 'S1' };
  return { run: run.toData(), view };
}

function nthCommand(i: number): SimulationCommand {
  const node = `S${(i % 3) + 1}`;
  switch (i % 6) {
    case 0:
      return { do: 'kill', node };
    case 3:
      return { do: 'restart', node };
    case 5:
      return { do: i % 4 === 1 ? 'cut' : 'heal', from: 'S1', to: 'S2' };
    default:
      return { do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET ${'xyz'[i % 3]} = ${i}` };
  }
}
