import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import {
  expectedReplyOutcome,
  reactionsToReply,
} from '../../../src/teaching/explain/reply-outcome.js';

describe('The reply to a client', () => {
  it.each([
    ['read-taken', {}, 'not-confirmed'],
    ['read-waits', {}, 'not-confirmed'],
    ['entry-stored', {}, 'not-committed'],
    ['not-leader', {}, 'not-passed-on'],
    ['entry-stored', { reply: {} }, 'done'],
    ['entry-stored', { lost: 'cut' }, 'nothing'],
  ])('after the fact %s, with %j, says %s', (kind, changes, says) => {
    const exchange = { path: '/request', lost: null, reply: null, ...changes } as Exchange;
    expect(expectedReplyOutcome(exchange, [{ kind } as Fact])).toEqual({ says });
  });
});

it('An RPC without a reply says nothing', () => {
  const exchange = { path: '/request_vote', lost: null, reply: null } as Exchange;
  expect(expectedReplyOutcome(exchange, [])).toEqual({ says: 'nothing' });
});

it('An acknowledgement is a reaction to a reply only if it raises matchIndex', () => {
  const [same, raised] = [1, 2].map((matchIndex) => ({
    kind: 'append-acknowledged',
    before: 1,
    matchIndex,
  }));
  expect(reactionsToReply([same, { kind: 'applied' }, raised] as Fact[])).toEqual([raised]);
});
