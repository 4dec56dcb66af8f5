import { range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  countClientLanes,
  placeClientIntervals,
} from '../../src/app/diagrams/space-time/client-interval-placement.js';
import { describeClientInterval } from '../../src/app/diagrams/space-time/diagram-words.js';
import { layOutSpaceTime } from '../../src/app/diagrams/space-time/space-time-layout.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { axisOf } from '../../src/core/history/run-axis.js';
import { enClientStatus } from '../../src/i18n/en/client-status.js';
import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import {
  clientIntervalsOf,
  type ClientInterval,
} from '../../src/teaching/explain/client-intervals.js';
import { arbitraryMixedScript, playMixedScript } from '../support/mixed-runs.js';
import { returningVisitorPreferences } from '../support/preferences.js';

const textOf = (interval: ClientInterval) =>
  describeClientInterval(interval, enSpaceTime, enClientStatus);
const textsOf = (page: Raftarium) => clientIntervalsOf(page.branch()).map(textOf);

function send(page: Raftarium, to: string, command: string, read?: 'local'): void {
  page.dispatch({ do: 'request', to, command, ...(read && { read }) });
  page.seekBy(80);
}

/** S1 still leads term 1 behind a partition, while S2 leads term 2. */
function withDeposedLeader(): Raftarium {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  page.seekBy(80);
  send(page, 'S1', 'SET owner = alice');
  page.dispatch({ do: 'partition', groups: [['S1']] });
  page.dispatch({ do: 'time-out', node: 'S2' });
  page.seekBy(80);
  return page;
}

test(
  'An interval lasts from the event that opens its call to the event that closes it',
  { tags: 'slow' },
  async () => {
    let count = 0;
    const property = fc.property(arbitraryMixedScript, (script) => {
      const page = playMixedScript(script);
      const branch = page.branch();
      const worlds = range(branch.tip.world.events + 1).map(
        (i) => page.run().at(branch.id, i).world,
      );
      const positions = worlds.map(({ time, events }) => axisOf(branch).positionOf(time, events));
      for (const { call, from, to, answer, ms } of clientIntervalsOf(branch)) {
        const isOpen = worlds.map(({ exchanges }) => exchanges.some(({ id }) => id === call));
        // A request that is answered in its own event never has an open call.
        if (!isOpen.includes(true)) continue;
        count++;
        expect(from).toBe(positions[isOpen.indexOf(true)]);
        expect(to).toBe(positions[isOpen.lastIndexOf(true) + 1] ?? positions.at(-1));
        expect(answer === null).toBe(isOpen.at(-1));
        const during = worlds.slice(isOpen.indexOf(true), isOpen.lastIndexOf(true) + 2);
        const isByHand = during.some(
          ({ event }) => event.kind === 'command' && event.command.do === 'deliver',
        );
        expect(ms).toBe(answer === null || isByHand ? null : during.at(-1)!.time - during[0]!.time);
      }
    });
    await fc.assert(property, { numRuns: 60, seed: 8 });
    expect(count).toBeGreaterThan(20);
  },
);

test('A read is stale only if it misses a write that was confirmed before the read was sent', () => {
  const page = withDeposedLeader();
  page.dispatch({ do: 'request', to: 'S2', command: 'SET owner = bob' });
  send(page, 'S1', 'GET owner', 'local');
  send(page, 'S1', 'GET owner', 'local');
  send(page, 'S2', 'GET owner');
  send(page, 'S1', 'DEL owner');
  expect(textsOf(page)).toEqual([
    'owner = alice: done in 40 ms',
    'owner = bob: done in 34 ms',
    'GET owner: got alice in 0 ms',
    'GET owner: got alice (stale)',
    'GET owner: got bob in 39 ms',
    'DEL owner: waiting',
  ]);
});

test('Automatic requests are left out once they would crowd the lanes', () => {
  const page = withDeposedLeader();
  page.dispatch({ do: 'stream', to: 'S2', every: 20 });
  page.seekBy(2000);
  expect(textsOf(page)).toEqual(['owner = alice: done in 40 ms']);
});

test('Requests that overlap get different lanes', () => {
  const page = withDeposedLeader();
  for (const value of [1, 2, 3])
    page.dispatch({ do: 'request', to: 'S2', command: `SET x = ${value}` });
  page.seekBy(80);
  const intervals = clientIntervalsOf(page.branch());
  const layout = layOutSpaceTime(
    ['S1'],
    { width: 900, height: 400 },
    14,
    countClientLanes(intervals),
  );
  const placed = placeClientIntervals(intervals.slice(1), layout, (at) => 2 * at, textOf, 0);
  expect(new Set(placed.map(({ y }) => y)).size).toBe(3);
});
