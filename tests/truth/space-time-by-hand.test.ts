// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeMessageFlight } from '../../src/app/diagrams/space-time/diagram-words.js';
import { clipFrames } from '../../src/app/features/sharing/export/clip-timing.js';
import { describeClipRange } from '../../src/app/features/sharing/export/describe-clip-range.js';
import { rangeMadeByHand } from '../../src/app/features/sharing/export/range-by-hand.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { axisOf, type RunAxis } from '../../src/core/history/run-axis.js';
import type { World } from '../../src/core/simulation/world.js';
import { enPictureExport } from '../../src/i18n/en/picture-export.js';
import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import { en } from '../../src/i18n/en/words.js';
import { reachesReceiver, type MessageFlight } from '../../src/teaching/explain/message-flights.js';
import {
  collectSpaceTimeData,
  type SpaceTimeData,
} from '../../src/teaching/explain/space-time-data.js';
import { arbitraryMixedScript, playMixedScript } from '../support/mixed-runs.js';
import { sampleSize } from '../support/sample-size.js';

interface MixedRun {
  readonly page: Raftarium;
  readonly axis: RunAxis;
  readonly worlds: readonly World[];
  readonly at: (world: World) => number;
  readonly collect: (from?: number, to?: number) => SpaceTimeData;
}

async function forMixedRuns(check: (run: MixedRun) => void): Promise<void> {
  const property = fc.property(arbitraryMixedScript, (script) => {
    const page = playMixedScript(script);
    const [run, branch] = [page.run(), page.branch()];
    const axis = axisOf(branch);
    check({
      page,
      axis,
      worlds: Array.from(
        { length: branch.tip.world.events + 1 },
        (_, i) => run.at(branch.id, i).world,
      ),
      at: ({ time, events }) => axis.positionOf(time, events),
      collect: (from = 0, to = 1e6) => collectSpaceTimeData(run, branch, from, to),
    });
  });
  await fc.assert(property, { numRuns: sampleSize(10, 60), seed: 8, endOnFailure: true });
}

const ms = ({ time }: World): string => time.toLocaleString('en');
const commandOf = ({ event }: World) => (event.kind === 'command' ? event.command : null);

test('An arrow and its sentence go from the sending event to the event that ends the message', async () => {
  const seen = new Set<MessageFlight['byHand']>();
  await forMixedRuns(({ worlds, axis, at, collect }) => {
    const { flights } = collect();
    for (const flight of flights) {
      const { id, phase } = flight.exchange;
      const life = worlds.filter(({ exchanges }) =>
        exchanges.some((one) => one.id === id && one.phase === phase),
      );
      const [sent, ended] = [life[0]!, worlds[life.at(-1)!.events + 1]];
      const dropped = life.find(({ exchanges }) =>
        exchanges.some((one) => one.id === id && one.lost),
      );
      const sentence = describeMessageFlight(flight, { ...en, spaceTime: enSpaceTime });
      seen.add(flight.byHand);
      expect(flight.sentAt).toBe(at(sent));
      let [outcome, endsAt] = ['', flight.endsAt];
      if (dropped !== undefined) {
        outcome = 'ms, lost';
        if (axis.hasSlot(dropped.events)) endsAt = at(dropped);
      } else if (ended === undefined) {
        outcome = axis.hasSlot(worlds.length - 1) ? 'ms, waiting' : 'to';
      } else if (commandOf(ended)?.do === 'deliver' || ended.event.kind === 'message') {
        [outcome, endsAt] = [`to ${ms(ended)} ms`, at(ended)];
      } else if (axis.hasSlot(ended.events)) [outcome, endsAt] = ['ms, lost', at(ended)];
      expect(sentence).toContain(`from ${ms(sent)} ${outcome}`);
      expect(flight.endsAt).toBe(endsAt);
      if (!sentence.includes('overtaken')) continue;
      const sameWay = flights.filter(({ from, to }) => from === flight.from && to === flight.to);
      expect(sameWay.some((one) => one.sentAt > at(sent) && one.arrivesAt < at(ended!))).toBe(true);
    }
    const deliveries = worlds.filter((world) => commandOf(world)?.do === 'deliver').map(at);
    expect(flights.filter(reachesReceiver).map(({ arrivesAt }) => arrivesAt)).toEqual(
      expect.arrayContaining(deliveries),
    );
  });
  expect([...seen]).toEqual(
    expect.arrayContaining([undefined, 'delivered', 'overtaken', 'lost', 'waiting']),
  );
});

test('An arrow that was handled by hand has the same ends in every window', async () => {
  await forMixedRuns(({ collect }) => {
    for (const { exchange, sentAt, endsAt } of collect().flights.filter((one) => one.byHand)) {
      for (const from of [sentAt, endsAt - 6]) {
        const same = collect(from, from + 1).flights.find(
          (one) => one.exchange.id === exchange.id && one.exchange.phase === exchange.phase,
        );
        expect(same).toMatchObject({ sentAt, endsAt });
      }
    }
  });
});

const entriesOf = ({ servers }: World): string[] =>
  servers.flatMap(({ id, node }) =>
    Array.from(node.log, ({ term, command }, i) => `${id} ${i + 1} ${term} ${command}`),
  );

test('A server “stores” exactly the entries that an event chosen by hand adds to its log, or the last with which it catches up', async () => {
  await forMixedRuns(({ worlds, axis, collect }) => {
    const stores = collect().events.filter((one) => one.kind === 'store');
    for (const [i, world] of worlds.slice(1).entries()) {
      const old = entriesOf(worlds[i]!);
      const added = entriesOf(world).filter((entry) => !old.includes(entry));
      const [node, index] = added[0]?.split(' ') ?? [];
      const state = world.servers.find(({ id }) => id === node)?.node;
      const catchesUp = state?.leadership === null && state.commitIndex >= Number(index);
      const shown = stores.filter(({ event }) => event === world.events);
      expect(shown.map((one) => `${one.node} ${one.index} ${one.term} ${one.command}`)).toEqual(
        axis.hasSlot(world.events) ? added : added.slice(-1).filter(() => catchesUp),
      );
    }
  });
});

test('A clip starts and ends at the chosen events, and moves through each event between them', async () => {
  await forMixedRuns(({ page, worlds, axis, at }) => {
    const chosen = worlds.filter(({ events }) => axis.hasSlot(events)).slice(1, 7);
    const [first, last] = [chosen[0], chosen.at(-1)];
    if (first === undefined || last === undefined) return;
    const [from, to] = [at(first), at(last)];
    const frames = clipFrames(page, { from, to, speed: 1 / 20 }, 20, {
      subject: 'stage',
      language: 'en',
    });
    expect(frames[0]).toMatchObject({ events: first.events, time: first.time });
    expect(frames.at(-1)).toMatchObject({ events: last.events, time: last.time });
    const approached = frames.flatMap(({ events, slotProgress }) =>
      slotProgress ? events! + 1 : [],
    );
    expect([...new Set(approached)]).toEqual(chosen.slice(1).map(({ events }) => events));
    expect(describeClipRange(page, { from, to, speed: 1 / 20 }, enPictureExport.clip, en)).toMatch(
      /^From “.+” to “.+”\.$/,
    );
    const [start, end] = rangeMadeByHand(axis, to)!;
    const simultaneous = chosen.filter(({ time }) => time === last.time);
    expect(simultaneous.every((world) => at(world) > start && at(world) <= end)).toBe(true);
  });
});
