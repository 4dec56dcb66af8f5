import { expect, it } from 'vitest';
import { findCutOffServers } from '../../src/teaching/annotations/cut-off-servers.js';
import { isolate, playMoves, timeOut } from '../support/short-runs.js';

it.each([
  [1, []],
  [3, []],
  [3, ['S2']],
  [4, ['S1', 'S2']],
  [5, ['S1', 'S2', 'S3']],
])(
  'With %i servers and %j isolated, exactly the servers that cannot be elected are called cut off',
  (nodes, side) => {
    const cuts = side.length > 0 ? [isolate(...side)] : [];
    const { world } = playMoves(cuts, { nodes });
    const losers = world.servers.filter(({ id }) =>
      playMoves([...cuts, timeOut(id), 20], { nodes }).world.servers.every(
        ({ node }) => node.leadership === null,
      ),
    );
    expect(findCutOffServers(world).toSorted()).toEqual(losers.map(({ id }) => id));
  },
);
