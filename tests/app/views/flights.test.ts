import { describe, expect, it } from 'vitest';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { flightsOn } from '../../../src/app/diagrams/stage/flights.js';
import { layOut } from '../../../src/app/diagrams/stage/lay-out.js';
import { command, led, pass } from '../../support/moments.js';

const geometry = layOut(['S1', 'S2', 'S3'], { width: 738, height: 390 }, 14);

/** The drawn messages by sender and receiver; queued ones are marked. */
const waysIn = ({ world }: ReturnType<typeof led>) =>
  flightsOn(geometry, world.exchanges).map(
    ({ from, to, exchange }) => `${from.id}>${to.id}${exchange.held ? ' waits' : ''}`,
  );

describe('The messages on the stage', () => {
  const start = pass(led(), 150);
  const leader = leaderOf(start.world)?.id ?? '';
  const [frozen = '', other = ''] = ['S1', 'S2', 'S3'].filter((id) => id !== leader);

  it('exclude those between a client and a node', () => {
    const asked = command(start, { do: 'request', to: leader, command: 'SET x = 5' });
    expect(asked.world.exchanges.map(({ from }) => from)).toContain('client');
    expect(waysIn(asked).toSorted()).toEqual([`${leader}>${frozen}`, `${leader}>${other}`]);
  });

  it('are drawn as one per sender when they wait at a frozen node', () => {
    const later = pass(command(start, { do: 'freeze', node: frozen }), 500);
    expect(later.world.exchanges.filter(({ held }) => held).length).toBeGreaterThan(1);
    expect(waysIn(later).filter((way) => way.endsWith('waits'))).toEqual([
      `${leader}>${frozen} waits`,
    ]);
  });
});
