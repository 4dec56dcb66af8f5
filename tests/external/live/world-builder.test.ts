import { expect, it } from 'vitest';
import { LiveWorldBuilder } from '../../../src/external/live/world-builder.js';
import type { NodeStepEvent } from '../../../src/core/server/node-step-event.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { startsNewCluster, findLeader } from '../../../src/core/simulation/world.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';

const noLookahead = { isFinished: () => false, arrivalOf: () => null, outcomeOf: () => null };

/** An election, which ends with a reply. */
const { arrivals } = new SimulatedProcesses({ seed: 1, nodes: 2 }).advanceUntil(
  (world) => findLeader(world) !== null,
);

it('A long-delayed reply is still matched to its request', () => {
  const builder = new LiveWorldBuilder(['S1', 'S2'], DEFAULT_SETTINGS, noLookahead);
  for (const arrival of arrivals)
    builder.applyEvent(arrival.heard, arrival === arrivals.at(-1) ? 5000 : arrival.now, Number);
  expect(builder.world.event).toMatchObject({
    kind: 'message',
    exchange: { path: '/request_vote' },
  });
});

const steps = arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? [heard.step] : []));

/** Watches the election up to the first message of a kind. `idle` is a step of its receiver that changes nothing. */
function buildUpTo(kind: string) {
  const builder = new LiveWorldBuilder(['S1', 'S2'], DEFAULT_SETTINGS, noLookahead);
  const next = steps.find(({ input }) => input.kind === kind)!;
  const earlier = steps.slice(0, steps.indexOf(next));
  for (const step of earlier) builder.applyEvent({ kind: 'step', step }, 0, Number);
  const last = earlier.findLast(({ node }) => node === next.node)!;
  const idle: NodeStepEvent = { ...last, input: { kind: 'snapshot' }, sends: [], facts: [] };
  return { sight: builder, next, idle };
}

it.each(['request', 'reply'])(
  'An expired %s keeps its ID and sending time when it arrives after all',
  (kind) => {
    const { sight: builder, next, idle } = buildUpTo(kind);
    const { id, sentAt, reply } = builder.world.exchanges[0]!;
    expect(builder.applyEvent({ kind: 'step', step: idle }, 20_000, Number).exchanges).toEqual([]);
    expect(builder.applyEvent({ kind: 'step', step: next }, 20_001, Number).event).toMatchObject({
      exchange: { id, sentAt, phase: kind, reply: reply && { sentAt: reply.sentAt } },
    });
  },
);

it('Correcting a clock moves no running timer', () => {
  const { sight: builder, idle } = buildUpTo('reply');
  const { servers } = builder.world;
  expect(builder.applyEvent({ kind: 'step', step: idle }, 1, (at) => at + 0.5).servers).toEqual(
    servers,
  );
});

it.each([
  ['old', false],
  ['new', true],
])('Processes that all restart with %s disks count as a new cluster: %s', (disk, isNew) => {
  const builder = new LiveWorldBuilder(['S1'], DEFAULT_SETTINGS, noLookahead);
  const [first] = arrivals.map(({ heard }) => heard);
  const { step } = first as { step: NodeStepEvent };
  builder.recordSetup('S1', { disk: 'old' });
  builder.applyEvent({ kind: 'step', step }, 0, Number);
  builder.applyEvent({ kind: 'gone', node: 'S1', at: 1 }, 1, Number);
  builder.recordSetup('S1', { disk });
  const world = builder.applyEvent({ kind: 'step', step: { ...step, boot: 'second' } }, 2, Number);
  expect(startsNewCluster(world)).toBe(isNew);
});
