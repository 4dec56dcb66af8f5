import { expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { STORY_LIMITS } from '../../../src/teaching/story/merge-events.js';
import { crash, playWithLeader, restart, write } from '../../support/short-runs.js';

/** S2 misses twelve entries, and then catches up. */
function catchUp(nodes: number, entriesPerRequest: number): Moment {
  const writes = Array.from({ length: 12 }, (_, i) => [write(i), 25]).flat();
  return playWithLeader([crash('S2'), ...writes, 200, restart('S2'), 500], {
    nodes,
    settings: { entriesPerRequest },
  });
}

it.each([
  [1, Array<number>(12).fill(1)],
  [5, [5, 5, 2]],
  [100, [12]],
])('sends the missing entries in batches of at most %i', (limit, batches) => {
  const stored = [...catchUp(3, limit).feed].flatMap(({ fact }) =>
    fact.kind === 'append-accepted' && fact.node === 'S2' && fact.stored > 0 ? fact.stored : [],
  );
  expect(stored).toEqual(batches);
});

it.each([
  [1, 1],
  [2, undefined],
])(
  'with a limit of %i, reports the requests that have no room for a new entry',
  (entriesPerRequest, fullRequests) => {
    // The first entry has been in flight to S2 for a heartbeat interval, so the second write sends it again.
    const moves = [crash('S2'), write(1), 110, write(2)];
    const { world } = playWithLeader(moves, { settings: { entriesPerRequest } });
    const stored = world.event.facts.find((fact) => fact.kind === 'entry-stored');
    expect([stored?.sent, stored?.fullRequests]).toEqual([2, fullRequests]);
  },
);

it.each([3, 5])('gives a catch-up of many requests one Story row with %i servers', (nodes) => {
  const { items } = mainEventsOf(catchUp(nodes, 1).feed, undefined, STORY_LIMITS);
  expect(items.slice(items.findIndex(({ kind }) => kind === 'restart') + 1)).toMatchObject([
    { kind: 'catch-up', nodes: ['S2'], entries: { from: 1, to: 12 } },
  ]);
});
