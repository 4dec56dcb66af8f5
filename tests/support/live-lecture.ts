/* Gives a lecture as a user does: it acts, and then presses → until the page rests. */
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { type Origin, findLeader, type World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import { returningVisitorPreferences } from './preferences.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';

export interface Roles {
  readonly world: World;
  /** The leader, or S1 if there is none. */
  readonly leader: string;
  readonly others: readonly string[];
}

/** Returns the commands of one demonstration. */
export type Demonstration = (roles: Roles) => SimulationCommand | readonly SimulationCommand[];

export interface LiveLecture {
  readonly page: Raftarium;
  /** The page's state after each action and each press. */
  readonly states: readonly AppState[];
}

const MAX_PRESSES = 40;

export const titleIn = (state: AppState): string =>
  currentHeadline(state, en).title.replaceAll(/\s/g, ' ');

/** Rests after the first election, and after each demonstration. The step that names a cycle is a rest too. */
export function giveLecture(origin: Origin, ...demonstrations: Demonstration[]): LiveLecture {
  const page = createRaftarium(origin, returningVisitorPreferences);
  const states: AppState[] = [];
  for (const demonstrate of [() => [], ...demonstrations]) {
    const { world } = page.playhead().moment;
    const leader = findLeader(world)?.id ?? 'S1';
    const others = world.servers.map(({ id }) => id).filter((id) => id !== leader);
    for (const command of [demonstrate({ world, leader, others })].flat()) {
      page.dispatch(command);
      states.push(page.store.getState());
    }
    for (let presses = 0; presses < MAX_PRESSES; presses++) {
      const { moment } = page.playhead();
      page.stepOver(1);
      const state = page.store.getState();
      // Nothing happens once all servers are down.
      if (state.moment === moment) break;
      states.push(state);
      if (state.isAtRest || state.recap?.kind === 'cycle') break;
    }
  }
  return { page, states };
}

/** Presses → from the start to the end of the recorded run, and returns the state after each press. */
export function replayLecture(page: Raftarium): readonly AppState[] {
  const { events } = page.branch().tip.world;
  const states: AppState[] = [];
  for (page.seekStart(); page.playhead().moment.world.events < events;) {
    page.stepOver(1);
    states.push(page.store.getState());
  }
  return states;
}

export const crashLeader: Demonstration = ({ leader }) => ({ do: 'kill', node: leader });

/** With three servers, the leader and the first follower then keep deposing each other. */
export const cutLeaderLink: Demonstration = ({ leader, others: [other = ''] }) => [
  { do: 'cut', from: leader, to: other },
  { do: 'cut', from: other, to: leader },
];

export const isolateFollower: Demonstration = ({ others: [node = ''] }) => ({
  do: 'isolate',
  node,
});

export const repairAll: Demonstration = ({ world }) => [
  ...(world.cuts.length > 0 ? [{ do: 'heal-all' } as const] : []),
  ...world.servers
    .filter(({ status }) => status === 'down')
    .map(({ id }) => ({ do: 'restart', node: id }) as const),
];

export const writeOf =
  (command: string): Demonstration =>
  () => ({ do: 'request', to: 'leader', command });
