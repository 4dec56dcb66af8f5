import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  replayExchangeStatus,
  createExchangeStatusCache,
} from '../../../src/teaching/explain/exchange-status.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { arrivalTimeOf, isInFlight, type Exchange } from '../../../src/core/simulation/exchange.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { findLeader } from '../../../src/core/simulation/world.js';

/** A run with this number of events, including losses, a request and a crash. */
function runWithFaults(seed: number, events: number, loss = 0.1): Run {
  const run = new Run({
    seed,
    settings: { loss },
    agenda: [
      { at: 700, command: { do: 'request', to: 'S1', command: 'SET x = 1' } },
      { at: 800, command: { do: 'kill', node: 'S2' } },
      { at: 900, command: { do: 'restart', node: 'S2' } },
    ],
  });
  for (let i = 0; i < events; i++) run.next(0, run.branch(0).tip);
  return run;
}

interface EndedMessage {
  readonly exchange: Exchange;
  readonly moment: Moment;
  readonly facts: readonly Fact[];
}

/** Every finished message, according to the events. */
function endedMessagesIn(run: Run): readonly EndedMessage[] {
  const { events } = run.branch(0).tip.world;
  return Array.from({ length: events }, (_, i) => run.at(0, i + 1)).flatMap((moment) => {
    const { event, time } = moment.world;
    if (event.kind !== 'message' || arrivalTimeOf(event.exchange) > time) return [];
    return [{ exchange: event.exchange, moment, facts: event.facts }];
  });
}

describe('The status of an exchange', () => {
  it('has the time and the facts of each arrival', { tags: 'slow', timeout: 600_000 }, async () => {
    await fc.assert(
      fc.property(fc.nat(9999), (seed) => {
        const run = runWithFaults(seed, 260);
        for (const { exchange, moment, facts } of endedMessagesIn(run)) {
          const status = replayExchangeStatus(run, 0, exchange, moment);
          const arrival = exchange.phase === 'request' ? status.received : status.heard;
          expect([arrival?.at, arrival?.facts]).toEqual([moment.world.time, facts]);
        }
      }),
      { numRuns: 6 },
    );
  });

  it('is open while the message is in flight, and not-sent before that', { tags: 'slow' }, () => {
    const run = runWithFaults(1, 200, 0);
    const { moment, exchange } = endedMessagesIn(run).find(({ exchange: { id } }) => id === 9)!;
    const earlier = run.at(0, moment.world.events - 1);
    const flying = earlier.world.exchanges.find(({ id }) => id === exchange.id)!;
    expect(isInFlight(flying)).toBe(true);
    expect(replayExchangeStatus(run, 0, flying, earlier)).toMatchObject({
      status: 'open',
      exchange: flying,
      received: null,
      heard: null,
    });
    expect(replayExchangeStatus(run, 0, flying, run.at(0, 0)).status).toBe('not-sent');
  });

  it('has the later arrival time after the user delays the message', () => {
    const run = runWithFaults(1, 60, 0);
    const { tip } = run.branch(0);
    const request = tip.world.exchanges.find(({ phase }) => phase === 'request')!;
    run.addAction(0, tip, {
      at: tip.world.time,
      command: { do: 'delay', exchange: request.id, by: 40 },
    });
    for (let i = 0; i < 60; i++) run.next(0, run.branch(0).tip);
    const status = replayExchangeStatus(run, 0, request, run.branch(0).tip);
    expect(status.received?.at).toBe(request.arrivesAt + 40);
    expect(status.status).toBe('over');
  });

  it('follows a request and a reply that the user delivers by hand', () => {
    const run = new Run({ seed: 1 });
    const dispatch = (command: SimulationCommand) =>
      run.addAction(0, run.branch(0).tip, { at: 0, command });
    dispatch({ do: 'time-out', node: 'S2' });
    const { id, to } = run.branch(0).tip.world.exchanges[0]!;
    dispatch({ do: 'deliver', exchange: id });
    const request = run.branch(0).tip.world.exchanges.find((one) => one.id === id)!;
    const inFlight = replayExchangeStatus(run, 0, request, run.branch(0).tip);
    expect(inFlight).toMatchObject({ status: 'open', heard: null });
    expect(inFlight.received?.facts.at(-1)).toMatchObject({ kind: 'vote-granted', node: to });
    dispatch({ do: 'deliver', exchange: id });
    const over = replayExchangeStatus(run, 0, request, run.branch(0).tip);
    expect(over.status).toBe('over');
    expect(over.heard?.facts.at(-1)).toMatchObject({ kind: 'became-leader', node: 'S2' });
  });

  it('stays open while the receiver is frozen, and is received when it thaws', () => {
    const run = runWithFaults(1, 60, 0);
    const { tip } = run.branch(0);
    const request = tip.world.exchanges.find(({ phase }) => phase === 'request')!;
    run.addAction(0, tip, { at: tip.world.time, command: { do: 'freeze', node: request.to } });
    while (run.branch(0).tip.world.time < request.arrivesAt + 50) run.next(0, run.branch(0).tip);
    const waiting = replayExchangeStatus(run, 0, request, run.branch(0).tip);
    expect(waiting).toMatchObject({ status: 'open', received: null, exchange: { held: true } });
    const thawedAt = run.branch(0).tip.world.time;
    run.addAction(0, run.branch(0).tip, {
      at: thawedAt,
      command: { do: 'thaw', node: request.to },
    });
    while (run.branch(0).tip.world.time < thawedAt + 50) run.next(0, run.branch(0).tip);
    expect(replayExchangeStatus(run, 0, request, run.branch(0).tip).received?.at).toBe(thawedAt);
  });

  it('is the same from the cache as when it is computed afresh', { tags: 'slow' }, () => {
    const run = runWithFaults(3, 200);
    const cached = createExchangeStatusCache();
    for (const { exchange } of endedMessagesIn(run).filter((_, i) => i % 9 === 0)) {
      for (let events = 0; events <= 200; events += 3) {
        const moment = run.at(0, events);
        const now = moment.world.exchanges.find(({ id }) => id === exchange.id) ?? exchange;
        expect(cached(run, 0, now, moment)).toEqual(replayExchangeStatus(run, 0, now, moment));
      }
    }
    const { exchange, moment } = endedMessagesIn(run).at(-1)!;
    expect(cached(run, 0, exchange, moment)).toBe(cached(run, 0, exchange, moment));
  });
});

describe('The previous request', () => {
  it('is the last heartbeat, for the first message with a new entry', () => {
    const run = runWithFaults(1, 150, 0);
    let { tip } = run.branch(0);
    const leader = findLeader(tip.world)!.id;
    const command = { do: 'request', to: leader, command: 'SET y = 2' } as const;
    run.addAction(0, tip, { at: tip.world.time, command });
    ({ tip } = run.branch(0));
    const sent = tip.world.exchanges.filter(
      ({ path, sentAt }) => path === '/append_entries' && sentAt === tip.world.time,
    );
    expect(sent.length).toBeGreaterThan(0);
    for (const exchange of sent) {
      const { before } = replayExchangeStatus(run, 0, exchange, tip);
      expect(before?.id).toBeLessThan(exchange.id);
      expect(before?.request).toEqual({ ...exchange.request, entries: [] });
    }
  });
});
