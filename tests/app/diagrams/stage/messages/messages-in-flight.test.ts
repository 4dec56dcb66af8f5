import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { createFirstMoment } from '../../../../../src/core/history/moment.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { stageMessagesOf } from '../../../../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { applyUserCommand, firstLeaderMoment, playFor } from '../../../../support/moments.js';

const geometry = layOutStage(['S1', 'S2', 'S3'], { width: 738, height: 390 }, 14);

/** The drawn messages by sender and receiver; queued ones are marked. */
const routesIn = ({ world }: ReturnType<typeof firstLeaderMoment>) =>
  stageMessagesOf(geometry, world.exchanges).map(
    ({ from, to, exchange }) => `${from.id}>${to.id}${exchange.held ? ' waits' : ''}`,
  );

describe('The messages on the stage', () => {
  const start = playFor(firstLeaderMoment(), 150);
  const leader = findLeader(start.world)?.id ?? '';
  const [frozen = '', other = ''] = ['S1', 'S2', 'S3'].filter((id) => id !== leader);

  it('exclude those between a client and a node', () => {
    const afterRequest = applyUserCommand(start, {
      do: 'request',
      to: leader,
      command: 'SET x = 5',
    });
    expect(afterRequest.world.exchanges.map(({ from }) => from)).toContain('client');
    expect(routesIn(afterRequest).toSorted()).toEqual([
      `${leader}>${frozen}`,
      `${leader}>${other}`,
    ]);
  });

  it.each([4, 5, 7])('look alike on all links of %i servers', (nodes) => {
    const elected = playFor(createFirstMoment({ seed: 1, nodes }), 600);
    const { world } = applyUserCommand(elected, {
      do: 'request',
      to: 'leader',
      command: 'SET customer = Margaret',
    });
    const stage = layOutStage(
      world.servers.map(({ id }) => id),
      { width: 640, height: 430 },
      21,
    );
    const copies = stageMessagesOf(
      stage,
      world.exchanges.filter((exchange) => !elected.world.exchanges.includes(exchange)),
    );
    expect(copies.map(({ glyph }) => glyph)).toEqual(Array(nodes - 1).fill(copies[0]!.glyph));
  });

  it('end at a crashed server, which sends no reply', () => {
    const crashed = applyUserCommand(start, { do: 'kill', node: frozen });
    const routes = range(0, 250, 5).flatMap((ms) => routesIn(playFor(crashed, ms)));
    expect(routes).toContain(`${leader}>${frozen}`);
    expect(routes).not.toContain(`${frozen}>${leader}`);
  });

  it('are drawn as one per sender when they wait at a frozen node', () => {
    const later = playFor(applyUserCommand(start, { do: 'freeze', node: frozen }), 500);
    expect(later.world.exchanges.filter(({ held }) => held).length).toBeGreaterThan(1);
    expect(routesIn(later).filter((route) => route.endsWith('waits'))).toEqual([
      `${leader}>${frozen} waits`,
    ]);
  });
});
