import { Run } from '../src/core/history/run.js';
import { LEADER, type Command } from '../src/core/simulation/command.js';
import { nextEventAt } from '../src/core/simulation/world.js';
import { DEFAULT_SPEED } from '../src/app/store/speeds.js';
import type { ScenarioDocument } from '../src/teaching/scenarios/document.js';
import { toLink } from '../src/formats/link.js';
import type { Figure } from './figures.js';

/** Measures the length of a run's link, with a user command every 70 ms: requests, crashes, restarts, cut links. */
export async function measureLinks(): Promise<readonly Figure[]> {
  return Promise.all(
    [10, 20, 100].map(async (commands) => {
      const value = (await toLink(documentWith(commands)))?.length ?? Infinity;
      const most = commands === 20 ? { atMost: 500 } : {};
      return { name: `link.${commands}.characters`, value, unit: '', ...most };
    }),
  );
}

const EVERY = 70;

/** A run with this number of user commands. */
export function documentWith(commands: number): ScenarioDocument {
  const run = new Run({ seed: 1 });
  let moment = run.at(0, 0);
  for (let i = 1; i <= commands; i++) {
    const at = 400 + i * EVERY;
    while (nextEventAt(moment.world) < at) moment = run.next(0, moment);
    moment = run.act(0, moment, { at, command: commandOf(i) }).tip;
  }
  const { events, time } = moment.world;
  const view = { branch: 0, events, time, speed: DEFAULT_SPEED, selected: 'S1' };
  return { run: run.data(), view };
}

function commandOf(i: number): Command {
  const node = `S${(i % 3) + 1}`;
  switch (i % 6) {
    case 0:
      return { do: 'kill', node };
    case 3:
      return { do: 'restart', node };
    case 5:
      return { do: i % 4 === 1 ? 'cut' : 'heal', from: 'S1', to: 'S2' };
    default:
      return { do: 'request', to: LEADER, command: `SET ${'xyz'[i % 3]} = ${i}` };
  }
}
