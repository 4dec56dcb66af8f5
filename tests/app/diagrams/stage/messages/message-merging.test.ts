import { min, pairs, range, rollup, sum } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { termForMessageColor } from '../../../../../src/app/diagrams/stage/messages/draw-message-shapes.js';
import {
  linkCurveBetween,
  pointOnLane,
} from '../../../../../src/app/diagrams/stage/messages/message-lanes.js';
import { mergeAlikeMessages } from '../../../../../src/app/diagrams/stage/messages/message-merging.js';
import {
  placeMessages,
  flightProgressAt,
} from '../../../../../src/app/diagrams/stage/messages/message-placement.js';
import {
  stageMessagesOf,
  type StageMessage,
} from '../../../../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { distanceToSegment } from '../../../../support/distance-to-segment.js';
import { playEvents } from '../../../../support/random-runs.js';

const EM = 14;
const PHONE = { width: 390, height: 200 };

function trafficOf(seed: number, nodes: number, latency: number, events: number, size = PHONE) {
  const run = playEvents({ seed, nodes, settings: { latency: [latency, latency + 40] } }, events);
  const { servers, exchanges, time } = run.branch(0).tip.world;
  const geometry = layOutStage(
    servers.map(({ id }) => id),
    size,
    EM,
  );
  return { geometry, time, messages: stageMessagesOf(geometry, exchanges) };
}

const arbitraryTraffic = fc.tuple(
  fc.nat(9999),
  fc.integer({ min: 2, max: 9 }),
  fc.integer({ min: 10, max: 400 }),
  fc.integer({ min: 5, max: 120 }),
  fc.constantFrom(PHONE, { width: 700, height: 345 }),
);

const countsOf = (messages: readonly StageMessage[]) =>
  rollup(
    messages,
    (alike) => sum(alike, ({ count }) => count),
    ({ from, to, glyph, exchange }) =>
      [from.id, to.id, glyph.kind, exchange.phase, termForMessageColor(exchange)].join(),
  );

const firstArrivals = (messages: readonly StageMessage[]) =>
  rollup(
    messages,
    (onLane) => min(onLane, ({ arrivesAt }) => arrivesAt),
    ({ from, to }) => from.id + to.id,
  );

describe('In random runs on slow networks', { tags: 'slow' }, () => {
  it('the counts add up to the messages of each link, kind and term', async () => {
    await fc.assert(
      fc.property(arbitraryTraffic, (parameters) => {
        const { messages } = trafficOf(...parameters);
        expect(countsOf(mergeAlikeMessages(messages, null))).toEqual(countsOf(messages));
      }),
    );
  });

  it('merged messages are drawn as the one that arrives first', async () => {
    await fc.assert(
      fc.property(arbitraryTraffic, (parameters) => {
        const { messages } = trafficOf(...parameters);
        expect(firstArrivals(mergeAlikeMessages(messages, null))).toEqual(firstArrivals(messages));
      }),
    );
  });

  it('every message stays near its link', async () => {
    await fc.assert(
      fc.property(arbitraryTraffic, (parameters) => {
        const { messages, geometry, time } = trafficOf(...parameters);
        const merged = mergeAlikeMessages(messages, null);
        const placed = placeMessages(merged, (one) => flightProgressAt(one, time), {
          geometry,
          texts: [],
        });
        for (const { message, box } of placed) {
          const link = linkCurveBetween(geometry, message.from, message.to);
          const points = range(11).map((i) => pointOnLane(link, i / 10));
          const distance = min(pairs(points, (a, b) => distanceToSegment(box, a, b)));
          expect(distance).toBeLessThan(3.6 * EM);
        }
      }),
    );
  });
});

describe('Repeated requests for votes', () => {
  const { messages } = trafficOf(1026, 3, 180, 80);

  it('are merged on a phone', () => {
    expect(mergeAlikeMessages(messages, null).length).toBeLessThan(0.75 * messages.length);
  });

  it('are drawn separately when there is room', () => {
    const roomy = trafficOf(1026, 3, 180, 80, { width: 1600, height: 1000 }).messages;
    expect(mergeAlikeMessages(roomy, null)).toEqual(roomy);
  });

  it.each([
    ['cause', false],
    ['answer', false],
    ['effect', true],
  ] as const)('with the role %s in a step are merged: %s', (part, areMerged) => {
    const inStep = messages.map((message) => ({ ...message, part }));
    expect(mergeAlikeMessages(inStep, null).length < messages.length).toBe(areMerged);
  });

  it('are each drawn alone while selected', () => {
    for (const message of messages)
      expect(mergeAlikeMessages(messages, message.exchange.id)).toContainEqual(message);
  });
});
