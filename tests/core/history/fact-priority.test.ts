import { describe, expect, it } from 'vitest';
import { mostImportantFact, factPriority } from '../../../src/core/history/fact-priority.js';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { TestRun } from '../../support/test-run.js';

const heartbeat: Fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node: 'S1', term: 1 };
const becameLeader: Fact = {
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
    expect(factPriority(heartbeat)).toBe(0);
    expect(factPriority(accepted(0))).toBe(0);
    expect(factPriority(adopted('follower'))).toBe(0);
  });

  it('is positive when a log grows or a node steps down', () => {
    expect(factPriority(accepted(1))).toBeGreaterThan(0);
    expect(factPriority(adopted('candidate'))).toBeGreaterThan(0);
    expect(factPriority(adopted('leader'))).toBeGreaterThan(0);
  });

  it('is positive for a client’s error and 0 for a successful write', () => {
    const answered = { kind: 'client-answered', call: 1, node: 'S1', command: 'DEL x' } as const;
    expect(factPriority({ ...answered, answer: { index: 1, term: 1, result: null } })).toBe(0);
    expect(factPriority({ ...answered, answer: { error: 'no-leader' } })).toBeGreaterThan(0);
    expect(factPriority({ ...answered, answer: { failure: 'timed-out' } })).toBeGreaterThan(0);
  });
});

describe('the most important fact of an event', () => {
  it('is the first one with the highest priority', () => {
    expect(mostImportantFact([heartbeat, accepted(1), becameLeader])).toBe(becameLeader);
    const first = accepted(1);
    expect(mostImportantFact([first, accepted(2)])).toBe(first);
  });

  it('is null when all priorities are 0', () => {
    expect(mostImportantFact([])).toBeNull();
    expect(mostImportantFact([heartbeat, accepted(0)])).toBeNull();
  });

  it('is the new leader, not the deciding vote', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    expect(mostImportantFact(run.world.event.facts)).toMatchObject({ kind: 'became-leader' });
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
    expect(mostImportantFact([stepsDown, answers])).toBe(stepsDown);
  });

  it('is always in the feed', () => {
    let moment = createFirstMoment({ seed: 1 });
    for (let events = 0; events < 100; events++) {
      moment = nextMoment(moment);
      const feedItems = [...moment.feed].filter(({ event }) => event === moment.world.events);
      const headline = mostImportantFact(moment.world.event.facts);
      expect(feedItems.map(({ fact }) => fact).includes(headline as Fact)).toBe(headline !== null);
    }
  });
});
