import { describe, expect, it } from 'vitest';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import { nextDeadline, roleOf, type RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { step } from '../../../src/core/raft/step.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  commandInput,
  DEADLINE,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const roles: readonly (readonly [string, RaftNode])[] = [
  ['follower', nodeWith({ currentTerm: 3, log: logOf(1, 3), votedFor: 'S2', leaderId: 'S2' })],
  ['candidate', candidateWith({ currentTerm: 3, log: logOf(1, 3) })],
  ['leader', leaderWith({ currentTerm: 3, log: logOf(1, 3) })],
];

const inputs: readonly (readonly [string, RaftInput])[] = [
  ['a deadline', DEADLINE],
  ['a command', commandInput()],
  ['a RequestVote', requestVote({ term: 4, lastLogIndex: 9, lastLogTerm: 3 })],
  ['an AppendEntries', appendEntries({ term: 4, entries: entriesFrom(1, 1, 2), leaderCommit: 1 })],
  ['a vote', voteReply('S2', { term: 3, voteGranted: true })],
  ['a refused vote', voteReply('S2', { term: 4, voteGranted: false }, { term: 3 })],
  ['a success', appendReply('S2', { term: 3, success: true }, { entries: entriesFrom(1, 1, 3) })],
  ['a refusal', appendReply('S2', { term: 3, success: false }, { prevLogIndex: 2 })],
];

const allCases = roles.flatMap(([role, node]) =>
  inputs.map(([what, input]) => [role, what, node, input] as const),
);

function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(deepFreeze);
  }
  return value;
}

describe('step', () => {
  it.each(allCases)('is pure: a %s and %s', (_role, _what, node, input) => {
    const first = step(deepFreeze(node), deepFreeze(input), deepFreeze(AT), FIGURE_2_RULES);
    const second = step(node, input, AT, FIGURE_2_RULES);
    expect(second).toEqual(first);
  });

  it.each(allCases)(
    'leaves exactly one role and its timer: a %s and %s',
    (_role, _what, node, input) => {
      const after = stepNode(node, input).node;
      const role = roleOf(after);
      expect(after.leadership !== null).toBe(role === 'leader');
      expect(after.candidacy !== null).toBe(role === 'candidate');
      expect(after.electionTimer === null).toBe(role === 'leader');
    },
  );

  it.each(allCases)(
    'never lowers term, commitIndex, lastApplied: %s, %s',
    (_r, _w, node, input) => {
      const before = { ...node, commitIndex: 2, lastApplied: 2 };
      const after = stepNode(before, input).node;
      expect(after.currentTerm).toBeGreaterThanOrEqual(before.currentTerm);
      expect(after.commitIndex).toBe(2);
      expect(after.lastApplied).toBe(2);
    },
  );

  it.each(roles)('replies to requests and to no other input as a %s', (_, node) => {
    for (const [, input] of inputs) {
      expect(stepNode(node, input).reply !== null).toBe(input.kind === 'request');
    }
  });
});

describe('a higher term (All servers 2, §5.1)', () => {
  const newerInputs: readonly (readonly [string, RaftInput])[] = [
    ['a RequestVote', requestVote({ term: 9 })],
    ['an AppendEntries', appendEntries({ term: 9 })],
    ['the reply to a RequestVote', voteReply('S2', { term: 9, voteGranted: false }, { term: 3 })],
    ['the reply to an AppendEntries', appendReply('S2', { term: 9, success: false }, { term: 3 })],
    ['a late reply', voteReply('S2', { term: 9, voteGranted: false }, { term: 1 })],
  ];

  it.each(
    roles.flatMap(([role, node]) => newerInputs.map(([what, input]) => [role, what, node, input])),
  )('makes a %s a follower when it comes in %s', (_role, _what, node, input) => {
    const after = stepNode(node as RaftNode, input as RaftInput).node;
    expect(after.currentTerm).toBe(9);
    expect(roleOf(after)).toBe('follower');
  });
});

describe('the next deadline (§5.2)', () => {
  it('is the election timer for a follower', () => {
    expect(nextDeadline(nodeWith())).toBe(OLD_TIMER.deadline);
  });

  it('is the heartbeat timer for a leader, which never starts an election', () => {
    expect(nextDeadline(leaderWith())).toBe(1010);
    const late = stepNode(leaderWith(), DEADLINE, { at: { ...AT, now: 99_999 } });
    expect(roleOf(late.node)).toBe('leader');
    expect(late.node.currentTerm).toBe(1);
  });

  it('is the earlier of the retry timer and the election timer for a candidate', () => {
    const candidate = candidateWith();
    expect(nextDeadline(candidate)).toBe(1050);
    expect(nextDeadline({ ...candidate, electionTimer: { deadline: 1020, duration: 150 } })).toBe(
      1020,
    );
  });

  it('is Infinity for a stopped node', () => {
    expect(nextDeadline(nodeWith({ electionTimer: null }))).toBe(Infinity);
  });

  it('uses the step’s random timeout for each new election', () => {
    const draws = [151, 298].map((electionTimeout) => {
      const at = { ...AT, now: OLD_TIMER.deadline, electionTimeout };
      return stepNode(nodeWith(), DEADLINE, { at }).node.electionTimer;
    });
    expect(draws).toEqual([
      { deadline: OLD_TIMER.deadline + 151, duration: 151 },
      { deadline: OLD_TIMER.deadline + 298, duration: 298 },
    ]);
  });

  it('is a full election timeout away after a leader steps down', () => {
    const { node } = stepNode(leaderWith(), requestVote({ term: 2 }));
    expect(nextDeadline(node)).toBe(AT.now + AT.electionTimeout);
  });

  it('is a full election timeout away even if the deposed leader rejects the candidate', () => {
    const leader = leaderWith({ log: logOf(1) });
    const { node, reply } = stepNode(leader, requestVote({ term: 2 }));
    expect(reply).toEqual({ term: 2, voteGranted: false });
    expect(nextDeadline(node)).toBe(AT.now + AT.electionTimeout);
  });
});
