import { describe, expect, it } from 'vitest';
import { MissingEntryError } from '../../../src/core/raft/missing-entry-error.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../../src/core/raft/rules.js';
import { findPanicCause } from '../../../src/core/server/panic-cause.js';
import type { ServerInput } from '../../../src/core/server/raft-server.js';
import { commitAdds, ledByS1 } from '../../support/led-cluster.js';
import {
  appendEntries,
  AT,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
} from '../../support/nodes.js';

it('A crash from reading past the end of a request names that read', () => {
  const run = commitAdds(ledByS1({ edits: { append: 'new[i + 1].term > 0' } }), 1);
  expect(run.factsOfKind('panicked')[0]?.cause).toEqual({ during: 'read-request', index: 2 });
});

describe('A crash from reading entry 5 of an empty log', () => {
  const error = new MissingEntryError(new RangeError(), 5, { start: 0, length: 0 });
  const fail = (): never => {
    throw error;
  };
  const causeOf = (node: RaftNode, input: ServerInput, rules: Partial<Rules> = {}) =>
    findPanicCause(error, node, input, AT, { ...FIGURE_2_RULES, ...rules });
  const GET = { kind: 'command', call: 1, command: 'GET x', forwarded: false } as const;
  const APPEND = appendEntries({ entries: entriesFrom(1, 1), leaderCommit: 1 });

  it('names the request whose consistency check failed', () => {
    expect(causeOf(nodeWith(), appendEntries({ prevLogIndex: 5 }), { logMatches: fail })).toEqual({
      during: 'consistency-check',
      leader: 'S2',
      prevLogIndex: 5,
      index: 5,
      lastLogIndex: 0,
      snapshot: 0,
      isUnsaved: false,
    });
  });

  it.each<[string, RaftNode, ServerInput, Partial<Rules>]>([
    ['conflict-check', nodeWith(), APPEND, { store: fail }],
    ['commit-check', leaderWith(), GET, { leaderCommit: fail }],
    ['other', nodeWith(), APPEND, { followerCommit: fail }],
  ])('names the rule that was running as %s', (during, node, input, rules) => {
    expect(causeOf(node, input, rules)).toMatchObject({ during });
  });

  it('names the follower whose nextIndex needs the entry', () => {
    const leader = leaderWith({}, { next: { S3: 6 } });
    const cause = findPanicCause(
      error,
      leader,
      { kind: 'deadline' },
      { ...AT, now: 1010 },
      FIGURE_2_RULES,
    );
    expect(cause).toMatchObject({ during: 'send', follower: 'S3', nextIndex: 6 });
  });

  it('happened while applying if the node’s step succeeds, and lists its departures from Raft', () => {
    expect(causeOf(nodeWith(), APPEND, { followerCommit: () => 5 })).toMatchObject({
      during: 'apply',
      commitIndex: 5,
      departures: [{ despite: { vouched: 1 } }],
    });
  });

  it.each<ServerInput>([{ kind: 'compact' }, { ...GET, read: 'local' }])(
    'did not happen while applying for the input %j',
    (input) => {
      expect(causeOf(nodeWith(), input)).toMatchObject({ during: 'other' });
    },
  );

  it('says if the log on disk has another length', () => {
    expect(causeOf(nodeWith({ log: logOf(1) }), APPEND)).toMatchObject({ isUnsaved: true });
  });
});

it('An error that no edited rule can throw has no cause', () => {
  expect(
    findPanicCause(new TypeError(), nodeWith(), appendEntries(), AT, FIGURE_2_RULES),
  ).toBeNull();
});
