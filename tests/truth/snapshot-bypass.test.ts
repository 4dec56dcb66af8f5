// @module-tag slow
import { expect, it } from 'vitest';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findServer, nextEventAt, type World } from '../../src/core/simulation/world.js';
import { findSnapshotBypass } from '../../src/teaching/explain/snapshot-bypass.js';
import { SEED } from '../support/seed.js';
import { crash, playWithLeader, restart, write, type Move } from '../support/short-runs.js';
import { createRandom } from './runs.js';

const after = (start: World, commands: readonly SimulationCommand[]): World =>
  commands.reduce((world, command) => applyUserCommand(world, { at: world.time, command }), start);

/** Restarts a server, and plays on to see whether it is sent a snapshot. */
function isSentSnapshot(start: World, id: string): boolean {
  let world = after(start, [restart(id)]);
  while (nextEventAt(world) < start.time + 1500) {
    world = advanceWorldOneEvent(world);
    if (world.exchanges.some(({ path, to }) => path === '/install_snapshot' && to === id))
      return true;
  }
  expect(findServer(world, id)?.node.log.length).toBe(findServer(world, 'S1')?.node.log.length);
  return false;
}

/** Crashes the followers after S3 at random times among some writes, and then takes a snapshot on the leader. */
function randomSnapshot(seed: number): World {
  const { pick } = createRandom(seed);
  const writes = (): readonly Move[] =>
    [1, 2, 3].slice(pick([0, 1, 2, 3])).flatMap((value) => [write(value), pick([5, 25, 60])]);
  const moves = [write(0), 50, crash('S4'), ...writes(), crash('S5'), ...writes()];
  const { world } = playWithLeader([...moves, pick([0, 10, 30, 45, 70, 85])], {
    nodes: 5,
    capabilities: ['snapshots'],
  });
  const index = Math.max(1, findServer(world, 'S1')!.node.lastApplied - pick([0, 0, 1]));
  return after(world, [{ do: 'compact', node: 'S1', index }]);
}

/* The claim of `headline.bypassesSnapshot`, checked by playing on with and without the messages. */
it('names a crashed server exactly when only the messages in flight spare it the snapshot', () => {
  const counts = { named: 0, unnamed: 0 };
  for (let seed = SEED * 1000; seed < SEED * 1000 + 100; seed++) {
    const world = randomSnapshot(seed);
    const { receivers = [], requests = [] } = findSnapshotBypass(world) ?? {};
    const without = (exchanges: World['exchanges']): World =>
      after(
        world,
        exchanges.map(({ id }) => ({ do: 'drop', exchange: id })),
      );
    for (const id of ['S4', 'S5']) {
      const toServer = world.exchanges.filter(({ to, phase }) => to === id && phase === 'request');
      const isSpared = !isSentSnapshot(world, id) && isSentSnapshot(without(toServer), id);
      expect(receivers.includes(id), `seed ${seed}, ${id}`).toBe(isSpared);
      expect(!isSpared || isSentSnapshot(without(requests), id), `seed ${seed}`).toBe(true);
      counts[isSpared ? 'named' : 'unnamed']++;
    }
  }
  expect(Math.min(counts.named, counts.unnamed)).toBeGreaterThan(5);
}, 60_000);
