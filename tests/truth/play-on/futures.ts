/* Plays a world on in chosen ways, with the simulation alone. */
import type { NodeId, RaftNode } from '../../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { findServer, nextEventAt, type World } from '../../../src/core/simulation/world.js';

/** Enough for a heartbeat and a repair, at a latency of 1 ms. */
const SETTLE_MS = 200;
/** Enough for a leader to send a lost snapshot again. */
const SNAPSHOT_RETRY_MS = 1000;
/** A candidate may first have to learn the newest term. */
const ELECTION_ATTEMPTS = 3;

export const nodeIn = (world: World, id: NodeId): RaftNode => findServer(world, id)!.node;

export const idsIn = ({ servers }: World): readonly NodeId[] => servers.map(({ id }) => id);

const act = (world: World, ...commands: readonly SimulationCommand[]): World =>
  commands.reduce((now, command) => applyUserCommand(now, { at: now.time, command }), world);

const withTimersHeld = (world: World): World => ({
  ...world,
  servers: world.servers.map((server) => {
    const timer = server.node.electionTimer;
    const electionTimer = timer && { ...timer, deadline: world.time + 2 * SNAPSHOT_RETRY_MS };
    return { ...server, node: { ...server.node, electionTimer } };
  }),
});

/** Returns the world a while later. No election timer runs out meanwhile. */
function settle(world: World): World {
  const awaitsSnapshot = world.servers.some(({ node }) =>
    Object.values(node.leadership?.sent ?? {}).some((sent) => sent.isSnapshot === true),
  );
  const time = world.time + SETTLE_MS + (awaitsSnapshot ? SNAPSHOT_RETRY_MS : 0);
  let now = withTimersHeld(world);
  while (nextEventAt(now) <= time) now = withTimersHeld(advanceWorldOneEvent(now));
  return { ...now, time };
}

/** Returns a world in which a group runs on a fast network of its own. All messages in flight are lost. */
function connect(world: World, group: readonly NodeId[]): World {
  const settings = { ...DEFAULT_SETTINGS, latency: [1, 1], snapshotAfter: 0 } as const;
  const oddities = { ...world.oddities, links: {}, clocks: {} };
  return act(
    { ...world, settings, oddities, exchanges: [], stream: null, weather: null },
    { do: 'partition', groups: [group] },
    ...group.flatMap(
      (node) =>
        [
          { do: 'thaw', node },
          { do: 'restart', node },
        ] as const,
    ),
  );
}

/** Returns the world after a leader or candidate has been in touch with only this group. */
export const carryOn = (world: World, node: NodeId, group: readonly NodeId[]): World =>
  settle(act(connect(world, group), { do: 'beat', node }));

export const write = (world: World, to: NodeId): World =>
  settle(act(world, { do: 'request', to, command: 'SET next = 1' }));

/** Returns the world after all servers have restarted, and one has won and taken a write; null if it cannot win. */
function takeOver(world: World, node: NodeId): World | null {
  const ids = idsIn(world);
  let now = settle(
    connect(act(world, ...ids.map((id) => ({ do: 'kill', node: id }) as const)), ids),
  );
  for (let attempt = 0; attempt < ELECTION_ATTEMPTS; attempt++) {
    now = settle(act(now, { do: 'time-out', node }));
    // A winner may already have committed its own removal.
    if (
      nodeIn(now, node).leadership !== null ||
      nodeIn(now, node).commitIndex > nodeIn(now, node).log.start
    )
      return write(now, node);
  }
  return null;
}

/** Several sentences are about the same world. */
const winnersByWorld = new WeakMap<World, readonly RaftNode[]>();

/** Returns each server that can win, as it is after its first write. */
export function possibleWinners(world: World): readonly RaftNode[] {
  const winners =
    winnersByWorld.get(world) ??
    idsIn(world).flatMap((id) => {
      const later = takeOver(world, id);
      return later === null ? [] : [nodeIn(later, id)];
    });
  winnersByWorld.set(world, winners);
  return winners;
}

/** Each order picks the next message from those in flight, which are sorted by their sending. */
const DELIVERY_ORDERS: readonly ((count: number, turn: number) => number)[] = [
  () => 0,
  (count) => count - 1,
  (count, turn) => (7 * turn + 3) % count,
];
const MAX_DELIVERIES = 300;

const futuresByWorld = new WeakMap<World, readonly World[]>();

/** Returns the world after its messages and their consequences have arrived, once for each order. All faults stay. */
export function afterDeliveries(world: World): readonly World[] {
  const futures =
    futuresByWorld.get(world) ?? DELIVERY_ORDERS.map((order) => deliverAll(world, order));
  futuresByWorld.set(world, futures);
  return futures;
}

function deliverAll(world: World, order: (typeof DELIVERY_ORDERS)[number]): World {
  const settings = { ...world.settings, loss: 0, snapshotAfter: 0 };
  let now: World = {
    ...world,
    settings,
    oddities: { ...world.oddities, links: {} },
    stream: null,
    weather: null,
    agenda: [],
  };
  for (let turn = 0; turn < MAX_DELIVERIES; turn++) {
    const ids = now.exchanges
      .filter(({ phase, lost, held }) => /request|reply/.test(phase) && lost === null && !held)
      .map(({ id }) => id)
      .toSorted((a, b) => a - b);
    if (ids.length === 0) break;
    now = act(now, { do: 'deliver', exchange: ids[order(ids.length, turn)]! });
  }
  return now;
}

/** Returns the futures of a write that a leader gets now, with time to send again what was lost. */
export const afterNewWrite = (world: World, to: NodeId): readonly World[] =>
  afterDeliveries(act(world, { do: 'request', to, command: 'SET next = 1' })).map((later) =>
    deliverAll(settle(later), DELIVERY_ORDERS[0]!),
  );
