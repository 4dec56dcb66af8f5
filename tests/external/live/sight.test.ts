import { expect, it } from 'vitest';
import { Sight } from '../../../src/external/live/world-builder.js';
import type { Observation } from '../../../src/core/server/event-stream.js';
import { defaultSettings } from '../../../src/core/simulation/settings.js';
import { beginsCluster, leaderOf } from '../../../src/core/simulation/world.js';
import { Processes } from '../../support/processes.js';

const ahead = { isOver: () => false, arrivalOf: () => null, outcomeOf: () => null };

/** An election, which ends with a reply. */
const { arrivals } = new Processes({ seed: 1, nodes: 2 }).until(
  (world) => leaderOf(world) !== null,
);

it('A reply that waited for a long time still belongs to its call', () => {
  const sight = new Sight(['S1', 'S2'], defaultSettings, ahead);
  for (const one of arrivals)
    sight.take(one.heard, one === arrivals.at(-1) ? 5000 : one.now, Number);
  expect(sight.world.event).toMatchObject({ kind: 'message', exchange: { path: '/request_vote' } });
});

const steps = arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? [heard.step] : []));

/** Watches the election up to the first message of a kind. `idle` is a step of its receiver that changes nothing. */
function before(kind: string) {
  const sight = new Sight(['S1', 'S2'], defaultSettings, ahead);
  const next = steps.find(({ input }) => input.kind === kind)!;
  const earlier = steps.slice(0, steps.indexOf(next));
  for (const step of earlier) sight.take({ kind: 'step', step }, 0, Number);
  const last = earlier.findLast(({ node }) => node === next.node)!;
  const idle: Observation = { ...last, input: { kind: 'snapshot' }, sends: [], facts: [] };
  return { sight, next, idle };
}

it.each(['request', 'reply'])(
  'An expired %s keeps its ID and sending time when it arrives after all',
  (kind) => {
    const { sight, next, idle } = before(kind);
    const { id, sentAt, reply } = sight.world.exchanges[0]!;
    expect(sight.take({ kind: 'step', step: idle }, 20_000, Number).exchanges).toEqual([]);
    expect(sight.take({ kind: 'step', step: next }, 20_001, Number).event).toMatchObject({
      exchange: { id, sentAt, phase: kind, reply: reply && { sentAt: reply.sentAt } },
    });
  },
);

it('Correcting a clock moves no running timer', () => {
  const { sight, idle } = before('reply');
  const { servers } = sight.world;
  expect(sight.take({ kind: 'step', step: idle }, 1, (at) => at + 0.5).servers).toEqual(servers);
});

it.each([
  ['old', false],
  ['new', true],
])('Processes that all return with %s disks are a new cluster: %s', (disk, isNew) => {
  const sight = new Sight(['S1'], defaultSettings, ahead);
  const [first] = arrivals.map(({ heard }) => heard);
  const { step } = first as { step: Observation };
  sight.meet('S1', { disk: 'old' });
  sight.take({ kind: 'step', step }, 0, Number);
  sight.take({ kind: 'gone', node: 'S1', at: 1 }, 1, Number);
  sight.meet('S1', { disk });
  const world = sight.take({ kind: 'step', step: { ...step, boot: 'second' } }, 2, Number);
  expect(beginsCluster(world)).toBe(isNew);
});
