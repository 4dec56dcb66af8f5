import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  DEADLINE,
  entriesFrom,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

type Result = ReturnType<typeof stepNode>;

const isLeader = ({ node }: Result) => node.leadership !== null;
const vote = ({ node }: Result) => node.votedFor;
const electionTimer = ({ node }: Result) => node.electionTimer;
const heartbeatTimer = ({ node }: Result) => node.leadership?.heartbeatTimer;
const matchOfS2 = ({ node }: Result) => node.leadership?.matchIndex['S2'];
const success = ({ reply }: Result) => reply !== null && 'success' in reply && reply.success;
const entryCounts = ({ sends }: Result) =>
  sends.map(({ body }) => 'entries' in body && body.entries.length);

/** The results of a step with correct rules, and with one replaced rule. */
function withAndWithoutChange<T>(
  node: RaftNode,
  input: Parameters<typeof stepNode>[1],
  changed: Partial<Rules>,
  select: (result: Result) => T,
): readonly [paper: T, changed: T] {
  return [
    select(stepNode(node, input)),
    select(stepNode(node, input, { rules: { ...FIGURE_2_RULES, ...changed } })),
  ];
}

const candidate = () => candidateWith({ electionTimer: OLD_TIMER });

describe('replacing a rule changes the step', () => {
  it('replyHasNewerTerm decides if a reply’s term makes a leader step down', () => {
    const input = appendReply('S2', { term: 4, success: false }, { term: 1 });
    const changed = { replyHasNewerTerm: () => false };
    expect(
      withAndWithoutChange(leaderWith(), input, changed, ({ node }) => node.currentTerm),
    ).toEqual([4, 1]);
  });

  it('countVote decides if a duplicated vote counts twice', () => {
    const peers = ['S2', 'S3', 'S4', 'S5'];
    const node = candidateWith({
      peers,
      candidacy: { ...candidateWith().candidacy!, granted: ['S1', 'S2'] },
    });
    const input = voteReply('S2', { term: 1, voteGranted: true });
    const changed: Partial<Rules> = { countVote: (granted, voter) => [...granted, voter] };
    expect(withAndWithoutChange(node, input, changed, isLeader)).toEqual([false, true]);
  });

  it('voteAfterYielding decides if a candidate keeps its vote when it follows a leader', () => {
    const changed = { voteAfterYielding: () => null };
    expect(withAndWithoutChange(candidate(), appendEntries(), changed, vote)).toEqual(['S1', null]);
    // A follower's vote stays the same.
    const follower = nodeWith({ currentTerm: 1, votedFor: 'S3' });
    expect(withAndWithoutChange(follower, appendEntries(), changed, vote)).toEqual(['S3', 'S3']);
  });

  it('voteRestartsTimer decides if a rejected vote request resets the election timer', () => {
    const node = nodeWith({ currentTerm: 1, votedFor: 'S3' });
    const changed = { voteRestartsTimer: () => true };
    expect(withAndWithoutChange(node, requestVote(), changed, electionTimer)).toEqual([
      OLD_TIMER,
      FRESH_TIMER,
    ]);
    // A leader has no election timer to reset.
    const leader = leaderWith({ currentTerm: 1 });
    expect(withAndWithoutChange(leader, requestVote(), changed, electionTimer)).toEqual([
      null,
      null,
    ]);
  });

  it('appendRestartsTimer decides if a heartbeat resets the election timer', () => {
    const changed: Partial<Rules> = { appendRestartsTimer: ({ entries }) => entries.length > 0 };
    expect(withAndWithoutChange(nodeWith(), appendEntries(), changed, electionTimer)).toEqual([
      FRESH_TIMER,
      OLD_TIMER,
    ]);
    const withEntry = appendEntries({ entries: entriesFrom(1, 1) });
    expect(withAndWithoutChange(nodeWith(), withEntry, changed, electionTimer)).toEqual([
      FRESH_TIMER,
      FRESH_TIMER,
    ]);
    // A leader that steps down has no timer yet, so it gets one either way.
    const deposed = withAndWithoutChange(
      leaderWith(),
      appendEntries({ term: 2 }),
      changed,
      electionTimer,
    );
    expect(deposed).toEqual([FRESH_TIMER, FRESH_TIMER]);
  });

  it('isChecked decides if a request must pass the consistency check', () => {
    const input = appendEntries({ prevLogIndex: 3, prevLogTerm: 1 });
    const changed = { isChecked: () => false };
    expect(withAndWithoutChange(nodeWith(), input, changed, success)).toEqual([false, true]);
  });

  it('isSuccess decides if a reply raises matchIndex', () => {
    const node = leaderWith({ log: logOf(1, 1) });
    const input = appendReply('S2', { term: 1, success: false }, { prevLogIndex: 2 });
    const changed = { isSuccess: () => true };
    expect(withAndWithoutChange(node, input, changed, matchOfS2)).toEqual([0, 2]);
  });

  it('heartbeatInterval decides when the next heartbeat is due', () => {
    const changed: Partial<Rules> = { heartbeatInterval: (_, electionTimeout) => electionTimeout };
    expect(withAndWithoutChange(leaderWith(), DEADLINE, changed, heartbeatTimer)).toEqual([
      { deadline: AT.now + AT.heartbeatInterval, duration: AT.heartbeatInterval },
      { deadline: AT.now + AT.electionTimeout, duration: AT.electionTimeout },
    ]);
  });

  it('leaderTimer decides which timer a new leader starts with', () => {
    const changed: Partial<Rules> = { leaderTimer: (fresh, election) => election ?? fresh };
    const input = voteReply('S2', { term: 1, voteGranted: true });
    expect(withAndWithoutChange(candidate(), input, changed, heartbeatTimer)).toEqual([
      { deadline: AT.now + AT.heartbeatInterval, duration: AT.heartbeatInterval },
      OLD_TIMER,
    ]);
  });

  it('heartbeatEntries decides which entries heartbeats carry, but not other requests', () => {
    const node = leaderWith({ log: logOf(1, 1) }, { next: { S2: 2 } });
    const changed = { heartbeatEntries: () => [] };
    expect(withAndWithoutChange(node, DEADLINE, changed, entryCounts)).toEqual([
      [1, 0],
      [0, 0],
    ]);
    const command = { kind: 'command', command: 'SET x = 1' } as const;
    expect(withAndWithoutChange(node, command, changed, entryCounts)).toEqual([
      [2, 1],
      [2, 1],
    ]);
  });

  it('matchIndexAfterStepDown decides which matchIndex a re-elected leader starts with', () => {
    const changed: Partial<Rules> = { matchIndexAfterStepDown: (match) => match };
    const deposed = withAndWithoutChange(
      leaderWith({}, { match: { S2: 3 } }),
      requestVote({ term: 2 }),
      changed,
      ({ node }) => node,
    );
    const again = deposed.map((node) => {
      const campaigning = stepNode(
        { ...node, electionTimer: { deadline: 900, duration: 150 } },
        DEADLINE,
      );
      const elected = stepNode(campaigning.node, voteReply('S3', { term: 3, voteGranted: true }));
      return elected.node.leadership?.matchIndex['S2'];
    });
    expect(again).toEqual([0, 3]);
  });
});
