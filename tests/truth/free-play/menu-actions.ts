/* Everything that the menus of a server, a link and a message, and More, can do to a playing run. */
import {
  messageActions,
  serverFaultActions,
  toggleOneWayCutAction,
} from '../../../src/app/features/controls/actions/selection-actions.js';
import { commandsToTimeOutAll } from '../../../src/app/features/controls/actions/time-out-all.js';
import { toggleLinkCutAction } from '../../../src/app/features/controls/actions/toggle-link.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import { findLeader, findServer, type World } from '../../../src/core/simulation/world.js';

export interface MenuAction {
  readonly name: string;
  readonly perform: (page: Raftarium) => void;
}

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

/** The leader, or the first server if there is none, and two other servers. */
function rolesIn(world: World) {
  const leader = findLeader(world)?.id ?? 'S1';
  const [follower = '', other = ''] = world.servers
    .map(({ id }) => id)
    .filter((id) => id !== leader);
  return { leader, follower, other };
}

type Roles = ReturnType<typeof rolesIn>;
type Commands = SimulationCommand | readonly SimulationCommand[];

const action = (name: string, choose: (roles: Roles, world: World) => Commands): MenuAction => ({
  name,
  perform: (page) => page.dispatchAll([choose(rolesIn(worldOf(page)), worldOf(page))].flat()),
});

const write = (to: string) => ({ do: 'request', to, command: 'SET owner = alice' }) as const;

/** The buttons of a server's menu change their meaning with its state, so they are named by position. */
const SERVER_BUTTONS = ['crash or restart', 'fire the timer of', 'cut off', 'freeze', 'wipe'];

const serverActions = (role: keyof Roles): readonly MenuAction[] => [
  ...SERVER_BUTTONS.map((name, i) =>
    action(
      `${name} the ${role}`,
      (roles, world) => serverFaultActions(world, findServer(world, roles[role])!)[i]!.command,
    ),
  ),
  ...[0.25, 0.5, 2, 4].map((rate) =>
    action(`set the clock of the ${role} to ${rate}`, (roles) => ({
      do: 'clock',
      node: roles[role],
      rate,
    })),
  ),
  action(`send to the ${role}`, (roles) => write(roles[role])),
];

const linkActions = (a: keyof Roles, b: keyof Roles): readonly MenuAction[] => [
  action(`cut ${a} ↔ ${b}`, (ids, world) => toggleLinkCutAction(world, ids[a], ids[b]).command),
  action(`cut ${a} → ${b}`, (ids, world) => toggleOneWayCutAction(world, ids[a], ids[b]).command),
  action(`cut ${b} → ${a}`, (ids, world) => toggleOneWayCutAction(world, ids[b], ids[a]).command),
  ...[80, 200, 500].map((ms) =>
    action(`slow ${a} ↔ ${b} to ${ms} ms`, (ids) => ({
      do: 'set-latency',
      from: ids[a],
      to: ids[b],
      ms,
    })),
  ),
  action(`lose most of ${a} → ${b}`, (ids) => ({
    do: 'link',
    from: ids[a],
    to: ids[b],
    latency: null,
    loss: 0.7,
  })),
];

const messageAction = (name: string, position: number): MenuAction => ({
  name: `${name} a message`,
  perform(page) {
    for (let ms = 0; ms < 500 && !worldOf(page).exchanges.some(isInFlight); ms++) page.seekBy(1);
    page.play();
    const exchange = worldOf(page).exchanges.find(isInFlight);
    if (exchange !== undefined) page.dispatch(messageActions(exchange)[position]!.command);
  },
});

export const MENU_ACTIONS: readonly MenuAction[] = [
  ...serverActions('leader'),
  ...serverActions('follower'),
  {
    name: 'make the follower leader',
    perform: (page) => page.makeLeader(rolesIn(worldOf(page)).follower),
  },
  action('shorten the timer of the follower', ({ follower }) => ({
    do: 'set-timer',
    node: follower,
    ms: 5,
  })),
  ...linkActions('leader', 'follower'),
  ...linkActions('follower', 'other'),
  ...['drop', 'deliver', 'delay', 'duplicate'].map(messageAction),
  action('partition with the leader', ({ leader, follower }) => ({
    do: 'partition',
    groups: [[leader, follower]],
  })),
  action('partition without the leader', ({ follower, other }) => ({
    do: 'partition',
    groups: [[follower, other]],
  })),
  action('heal the network', () => ({ do: 'heal-all' })),
  action('time out all', (_, world) => commandsToTimeOutAll(world)),
  action('spread the timers', () => ({ do: 'spread' })),
  ...[500, 50].map((every) =>
    action(`send a request every ${every} ms`, () => ({ do: 'stream', to: 'leader', every })),
  ),
  ...[0.1, 0.4, 1].map((strength) =>
    action(`start random faults of strength ${strength}`, () => ({ do: 'weather', strength })),
  ),
];
