import { describe, expect, it } from 'vitest';
import {
  momentAfterCommand,
  createFirstMoment,
  nextMoment,
} from '../../../src/core/history/moment.js';
import { factPriority } from '../../../src/core/history/fact-priority.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { applyUserCommand, playFor } from '../../support/moments.js';

const request: SimulationCommand = { do: 'request', to: 'leader', command: 'SET x = 1' };

/** A run of one second with a request. */
const playOneSecond = (seed: number) =>
  playFor(applyUserCommand(playFor(createFirstMoment({ seed }), 400), request), 600);

describe('a moment', () => {
  it('starts at time 0 without votes, facts or violations', () => {
    const { world, safety, votes, feed } = createFirstMoment({ seed: 1 });
    expect({ time: world.time, events: world.events }).toEqual({ time: 0, events: 0 });
    expect([votes.length, feed.length, safety.violations.length]).toEqual([0, 0, 0]);
  });

  it('advances by one event, or by a command', () => {
    const moment = createFirstMoment({ seed: 1 });
    expect(nextMoment(moment).world.events).toBe(1);
    const killed = momentAfterCommand(moment, { at: 7, command: { do: 'kill', node: 'S1' } });
    expect(killed.world).toMatchObject({ events: 1, time: 7 });
  });

  it('stays the same object when no event is left', () => {
    const moment = applyUserCommand(createFirstMoment({ seed: 1, nodes: 1 }), {
      do: 'kill',
      node: 'S1',
    });
    expect(nextMoment(moment)).toBe(moment);
  });

  it('is not changed by the moments that follow it', () => {
    const early = playFor(createFirstMoment({ seed: 1 }), 300);
    const earlyFeed = [...early.feed];
    const one = playFor(applyUserCommand(early, request), 700);
    const other = playFor(applyUserCommand(early, { do: 'kill', node: 'S1' }), 700);
    expect([...early.feed]).toEqual(earlyFeed);
    expect([...one.feed].slice(0, earlyFeed.length)).toEqual(earlyFeed);
    expect([...other.feed].slice(0, earlyFeed.length)).toEqual(earlyFeed);
    expect([...one.feed]).not.toEqual([...other.feed]);
  });

  it('is the same for the same origin and commands', () => {
    expect(playOneSecond(3)).toEqual(playOneSecond(3));
    expect(playOneSecond(3)).not.toEqual(playOneSecond(4));
  });

  it('has no violation in a run of correct Raft', () => {
    const moment = playFor(playOneSecond(1), 2000);
    expect(moment.safety.violations).toEqual([]);
    expect(moment.safety.committed.length).toBe(1);
  });
});

describe('the feed', () => {
  const moment = playOneSecond(1);
  const feed = [...moment.feed];

  it('lists facts in order, with their time and event number', () => {
    expect(feed[0]).toMatchObject({ event: 1, fact: { kind: 'election-started' } });
    expect(feed.map(({ event }) => event)).toEqual(
      feed.map(({ event }) => event).toSorted((a, b) => a - b),
    );
    for (const { at } of feed) expect(at).toBeLessThanOrEqual(moment.world.time);
  });

  it('contains the main facts of an election and of a request', () => {
    const kinds = feed.map(({ fact }) => fact.kind);
    for (const kind of [
      'vote-granted',
      'became-leader',
      'client-asked',
      'entry-stored',
      'committed',
    ]) {
      expect(kinds.filter((other) => other === kind)).toHaveLength(kind === 'vote-granted' ? 2 : 1);
    }
  });

  it('leaves out heartbeats and their empty replies', () => {
    const heartbeat: Fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node: 'S1', term: 1 };
    expect(factPriority(heartbeat)).toBe(0);
    expect(feed.map(({ fact }) => fact.kind)).not.toContain('heartbeat-sent');
    const idle = feed.filter(({ fact }) => fact.kind === 'append-accepted' && fact.stored === 0);
    expect(idle).toEqual([]);
  });
});
