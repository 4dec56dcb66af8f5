import { describe, expect, it } from 'vitest';
import { headlineOf, weightOf } from '../../../src/core/history/fact-priority.js';
import { begin, next } from '../../../src/core/history/moment.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { Run } from '../../support/run.js';

const beat: Fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node: 'S1', term: 1 };
const won: Fact = {
  kind: 'became-leader',
  rule: 'candidates-2',
  node: 'S1',
  term: 1,
  votes: 2,
  clusterSize: 3,
  remembers: false,
};
const accepted = (stored: number): Fact => ({
  kind: 'append-accepted',
  rule: 'append-entries-4',
  node: 'S2',
  leader: 'S1',
  term: 1,
  prevLogIndex: 0,
  from: 1,
  entries: 1,
  stored,
});
const adopted = (role: 'follower' | 'candidate' | 'leader'): Fact => ({
  kind: 'term-adopted',
  rule: 'all-servers-2',
  node: 'S2',
  from: 1,
  to: 2,
  role,
});

describe('the priority of a fact', () => {
  it('is 0 when nothing has changed', () => {
    expect(weightOf(beat)).toBe(0);
    expect(weightOf(accepted(0))).toBe(0);
    expect(weightOf(adopted('follower'))).toBe(0);
  });

  it('is positive when a log grows or a node steps down', () => {
    expect(weightOf(accepted(1))).toBeGreaterThan(0);
    expect(weightOf(adopted('candidate'))).toBeGreaterThan(0);
    expect(weightOf(adopted('leader'))).toBeGreaterThan(0);
  });

  it('is positive for a client’s error and 0 for its success', () => {
    const answered = { kind: 'client-answered', call: 1, node: 'S1', command: 'GET x' } as const;
    expect(weightOf({ ...answered, answer: { index: 1, term: 1, result: null } })).toBe(0);
    expect(weightOf({ ...answered, answer: { error: 'no-leader' } })).toBeGreaterThan(0);
    expect(weightOf({ ...answered, answer: { failure: 'timed-out' } })).toBeGreaterThan(0);
  });
});

describe('the most important fact of an event', () => {
  it('is the first one with the highest priority', () => {
    expect(headlineOf([beat, accepted(1), won])).toBe(won);
    const first = accepted(1);
    expect(headlineOf([first, accepted(2)])).toBe(first);
  });

  it('is null when all priorities are 0', () => {
    expect(headlineOf([])).toBeNull();
    expect(headlineOf([beat, accepted(0)])).toBeNull();
  });

  it('is the new leader, not the deciding vote', () => {
    const run = new Run({ seed: 1 }).untilLeader();
    expect(headlineOf(run.world.event.facts)).toMatchObject({ kind: 'became-leader' });
  });

  it('is the leader’s stepping down, not the error for its client', () => {
    const stepsDown: Fact = {
      kind: 'term-adopted',
      rule: 'all-servers-2',
      node: 'S1',
      from: 1,
      to: 2,
      role: 'leader',
    };
    const answers: Fact = {
      kind: 'client-answered',
      call: 1,
      node: 'S1',
      command: 'SET x = 1',
      answer: { error: 'overwritten' },
    };
    expect(headlineOf([stepsDown, answers])).toBe(stepsDown);
  });

  it('is always in the feed', () => {
    let moment = begin({ seed: 1 });
    for (let events = 0; events < 100; events++) {
      moment = next(moment);
      const told = [...moment.feed].filter(({ event }) => event === moment.world.events);
      const headline = headlineOf(moment.world.event.facts);
      expect(told.map(({ fact }) => fact).includes(headline as Fact)).toBe(headline !== null);
    }
  });
});
