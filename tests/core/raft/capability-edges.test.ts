/* Single steps at the edges of each capability's rules. Whole runs are in the other files of this folder. */
import { describe, expect, it } from 'vitest';
import {
  resolveCapabilities,
  withCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { Log } from '../../../src/core/raft/log.js';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import type { LeaderCapabilityState, RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  DEADLINE,
  entriesFrom,
  findFact,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

/** Returns a function that steps a node with these capabilities. The election timeout is 200 ms, and `now` is 1,000. */
const stepperWith =
  (names: readonly CapabilityName[], edits: Partial<Rules> = {}) =>
  (node: RaftNode, input: object) =>
    stepNode(node, input as RaftInput, {
      rules: { ...withCapabilities(FIGURE_2_RULES, names), ...edits },
    });

/** A leader with the state that capabilities add. It was elected at 0 ms. */
function leaderWithState(
  state: Partial<LeaderCapabilityState>,
  ...rest: Parameters<typeof leaderWith>
): RaftNode {
  const node = leaderWith(...rest);
  const beyond = {
    since: 0,
    heardAt: {},
    transfer: null,
    hasYielded: false,
    readRound: 0,
    heardRound: {},
    reads: [],
    ...state,
  };
  return { ...node, leadership: { ...node.leadership!, beyond } };
}

const LEARNER = {
  firstConfiguration: { voters: [['S2', 'S3']], learners: ['S1'] },
  electionTimer: null,
};

it('An unknown capability is refused, and a repeated one is not', () => {
  expect(resolveCapabilities(['no-op', 'magic'])).toBeNull();
  expect(resolveCapabilities(['no-op', 'no-op'])).toEqual(['no-op']);
});

const preVote = (changes: object) => ({ ...requestVote(changes), path: '/pre_vote' });

const preVoteReply = (term: number, requestTerm: number) => ({
  ...voteReply('S2', { term, voteGranted: true }, { term: requestTerm }),
  path: '/pre_vote',
});

describe('Pre-vote', () => {
  const step = stepperWith(['pre-vote']);
  const preCandidate = () =>
    step(nodeWith({ currentTerm: 1, electionTimer: { deadline: 1000, duration: 150 } }), DEADLINE)
      .node;

  it.each([
    ['the voter’s own term', { currentTerm: 2 }, 'stale-term'],
    ['a log that is behind', { currentTerm: 1, log: logOf(1) }, 'log-behind'],
    ['a leader that was heard 199 ms ago', { leaderHeardAt: 801 }, 'has-leader'],
  ])('is refused for %s', (_, voter, reason) => {
    const { reply, facts } = step(nodeWith(voter), preVote({ term: 2 }));
    expect(reply).toMatchObject({ voteGranted: false });
    expect(facts).toMatchObject([{ kind: 'pre-vote-refused', reason }]);
  });

  it('is granted a whole timeout after the leader was heard, and changes nothing', () => {
    const voter = nodeWith({ leaderHeardAt: 800 });
    const { node, facts } = step(voter, preVote({ term: 2 }));
    expect(node).toBe(voter);
    expect(facts).toEqual([
      { kind: 'pre-vote-granted', rule: 'pre-vote', node: 'S1', candidate: 'S2', term: 2 },
    ]);
  });

  it('gives a learner no timer, even with the bug that resets timers', () => {
    const buggyStep = stepperWith(['pre-vote'], { preVoteRestartsTimer: () => true });
    expect(buggyStep(nodeWith(LEARNER), preVote({})).node.electionTimer).toBeNull();
  });

  it('starts the election when a majority would vote', () => {
    const result = step(preCandidate(), preVoteReply(1, 2));
    expect(findFact(result, 'pre-vote-counted')).toMatchObject({ votes: 2, needed: 2 });
    expect(findFact(result, 'pre-vote-counted')).not.toHaveProperty('despite');
    expect(result.node.currentTerm).toBe(2);
  });

  it('ignores a reply about another term', () => {
    const { node, facts } = step(preCandidate(), preVoteReply(0, 1));
    expect(node.currentTerm).toBe(1);
    expect(facts).toMatchObject([{ kind: 'reply-ignored', reason: 'asked-already' }]);
  });

  it('ends when a reply has a higher term', () => {
    expect(step(preCandidate(), preVoteReply(5, 2)).node).toMatchObject({
      currentTerm: 5,
      candidacy: null,
    });
  });

  it('does not count a late vote from the last election', () => {
    const { facts } = step(preCandidate(), voteReply('S2', { term: 1, voteGranted: true }));
    expect(facts).toMatchObject([{ kind: 'reply-ignored', reason: 'election-over' }]);
  });

  it('is not needed by a server that is alone', () => {
    const alone = nodeWith({ peers: [], electionTimer: { deadline: 1000, duration: 150 } });
    expect(step(alone, DEADLINE).node.leaderId).toBe('S1');
  });
});

describe('CheckQuorum', () => {
  const step = stepperWith(['check-quorum']);

  it.each([
    ['was elected 199 ms ago', { since: 801 }, true],
    ['was elected 200 ms ago', { since: 800 }, false],
    ['heard a follower 199 ms ago', { heardAt: { S2: 801 } }, true],
    ['heard a follower 200 ms ago', { heardAt: { S2: 800 } }, false],
  ])('decides whether a leader that %s stays', (_, state, stays) => {
    expect(step(leaderWithState(state), DEADLINE).node.leadership !== null).toBe(stays);
  });

  it('is not done for another capability', () => {
    expect(stepperWith(['transfer'])(leaderWithState({}), DEADLINE).node.leadership).not.toBeNull();
  });

  it.each([
    ['a higher term', { leaderId: 'S3' }, 3, 'has-leader'],
    ['its term, which is undecided', {}, 2, 'has-leader'],
    ['its term, in which it has voted', { votedFor: 'S3' }, 2, 'already-voted'],
    ['its term, whose leader it knows', { leaderId: 'S3' }, 2, undefined],
    ['a lower term', {}, 1, 'stale-term'],
  ])(
    'lets a server that has just heard a leader answer a candidate of %s',
    (_, voter, term, reason) => {
      const result = step(
        nodeWith({ currentTerm: 2, leaderHeardAt: 990, ...voter }),
        requestVote({ term }),
      );
      expect(findFact(result, 'vote-refused')?.reason).toBe(reason);
    },
  );

  it.each([
    [3, 'adopts-term'],
    [2, undefined],
  ])('names the bug that adopts an ignored term only if it matters: term %i', (term, despite) => {
    const buggyStep = stepperWith(['check-quorum'], { adoptsIgnoredTerm: () => true });
    const { facts } = buggyStep(
      nodeWith({ currentTerm: 2, leaderHeardAt: 990 }),
      requestVote({ term }),
    );
    expect((facts[0] as { despite?: string }).despite).toBe(despite);
  });

  it('keeps the latest contact when an older reply arrives late', () => {
    const leader = leaderWithState({ heardAt: { S2: 950 }, heardRound: { S2: 2 } });
    const late = appendReply('S2', { term: 1, success: true }, { readRound: 1 }, 900);
    expect(step(leader, late).node.leadership?.beyond).toEqual(leader.leadership?.beyond);
  });
});

const timeoutNow = (term: number) => ({
  kind: 'request',
  path: '/timeout_now',
  body: { term, leaderId: 'S2' },
});

describe('A handover', () => {
  const step = stepperWith(['transfer']);

  it.each([
    ['by a follower', nodeWith(), 'S2'],
    ['to the leader itself', leaderWithState({}), 'S1'],
    ['to an unknown server', leaderWithState({}), 'S9'],
  ])('%s is ignored', (_, node, to) => {
    expect(step(node, { kind: 'transfer', to })).toMatchObject({ node, facts: [], sends: [] });
  });

  it('first sends the entries that the successor lacks', () => {
    const leader = leaderWithState({}, { log: logOf(1) }, { next: { S2: 1 } });
    const { sends } = step(leader, { kind: 'transfer', to: 'S2' });
    expect(sends).toMatchObject([{ to: 'S2', path: '/append_entries' }]);
  });

  it('sends TimeoutNow at once to a successor that is up to date', () => {
    expect(step(leaderWithState({}), { kind: 'transfer', to: 'S2' }).facts.at(-1)).toEqual({
      kind: 'timeout-now-sent',
      rule: 'transfer',
      node: 'S1',
      to: 'S2',
      term: 1,
    });
  });

  it('makes the successor start an election that says so', () => {
    const { reply, sends } = step(nodeWith({ currentTerm: 1 }), timeoutNow(1));
    expect(reply).toEqual({ term: 2 });
    expect(sends[0]?.body).toMatchObject({ term: 2, transfer: true });
  });

  it.each([
    ['in a later term', { currentTerm: 2 }],
    ['that is a learner', { currentTerm: 1, ...LEARNER }],
  ])('is ignored by a successor %s', (_, successor) => {
    const { facts, sends } = step(nodeWith(successor), timeoutNow(1));
    expect([facts, sends]).toMatchObject([[{ kind: 'timeout-now-ignored' }], []]);
  });

  it('ends when the reply to TimeoutNow has a higher term', () => {
    const reply = {
      kind: 'reply',
      from: 'S2',
      path: '/timeout_now',
      request: { term: 1 },
      body: { term: 2 },
    };
    expect(step(leaderWithState({}), reply).node.leadership).toBeNull();
  });
});

describe('A read by lease before the leader’s first commit', () => {
  const names = ['read-index', 'lease-reads'] as const;
  const leader = leaderWithState({ heardAt: { S2: AT.now } }, { log: logOf(1) });
  const read = { kind: 'read', call: 1, command: 'GET x', by: 'lease' };

  it('waits', () => {
    const { reads, facts } = stepperWith(names)(leader, read);
    expect([reads, facts]).toMatchObject([[], [{ kind: 'read-waits' }]]);
  });

  it('names the bug that lets it through', () => {
    const { facts } = stepperWith(names, { knowsCommitted: () => true })(leader, read);
    expect(facts).toMatchObject([{ kind: 'read-by-lease', despite: 'no-commit-in-term' }]);
  });
});

const snapshotAt = (lastIncludedIndex: number) => ({
  lastIncludedIndex,
  lastIncludedTerm: 1,
  lastConfig: null,
  data: {},
});

describe('Snapshots', () => {
  const step = stepperWith(['snapshots']);
  const compacted = {
    log: Log.of(entriesFrom(3, 1, 1), snapshotAt(2)),
    commitIndex: 3,
    lastApplied: 3,
  };
  const request = (index: number, term = 1) => ({ term, leaderId: 'S2', ...snapshotAt(index) });
  const install = (index: number, term?: number) => ({
    kind: 'request',
    path: '/install_snapshot',
    body: request(index, term),
  });
  const installReply = (index: number, term = 1, requestTerm = 1) => ({
    kind: 'reply',
    from: 'S2',
    path: '/install_snapshot',
    request: request(index, requestTerm),
    sentAt: 990,
    body: { term },
  });
  const leaderFarAhead = (changes = {}) =>
    leaderWithState({}, { ...compacted, ...changes }, { next: { S2: 1 } });

  it.each([
    [2, 2],
    [3, 3],
    [4, 2],
  ])('replace only applied entries: asked for %i, the log starts at %i', (index, start) => {
    expect(step(nodeWith(compacted), { kind: 'compact', index, data: {} }).node.log.start).toBe(
      start,
    );
  });

  it('make the receiver follow the sender', () => {
    expect(step(candidateWith(), install(2, 4)).node).toMatchObject({
      currentTerm: 4,
      leaderId: 'S2',
      candidacy: null,
      electionTimer: FRESH_TIMER,
    });
  });

  it.each([
    [1, 0],
    [2, 2],
    [3, 1],
  ])('name the bug that installs an old one: at index %i, %i entries stay', (index, kept) => {
    const buggyStep = stepperWith(['snapshots'], {
      isOldSnapshot: () => false,
      keepsAfterSnapshot: () => true,
    });
    const result = buggyStep(nodeWith({ currentTerm: 1, ...compacted }), install(index));
    expect(findFact(result, 'snapshot-installed')).toMatchObject({ despite: 'old', kept });
  });

  it.each([
    [1, 'tail-deleted'],
    [2, undefined],
  ])(
    'name the bug that deletes later entries only if there are any: index %i',
    (index, despite) => {
      const buggyStep = stepperWith(['snapshots'], { keepsAfterSnapshot: () => false });
      const result = buggyStep(nodeWith({ currentTerm: 1, log: logOf(1, 1) }), install(index));
      expect(findFact(result, 'snapshot-installed')?.despite).toBe(despite);
    },
  );

  it('are followed by the next entries, and their reply counts as a contact', () => {
    const { node, sends } = step(leaderFarAhead(), installReply(2));
    expect(node.leadership).toMatchObject({
      matchIndex: { S2: 2 },
      beyond: { heardAt: { S2: 990 } },
    });
    expect(sends).toMatchObject([{ path: '/append_entries', body: { prevLogIndex: 2 } }]);
  });

  it('are sent again if the leader has taken a newer one meanwhile', () => {
    const { sends } = step(leaderFarAhead(), installReply(1));
    expect(sends).toMatchObject([{ path: '/install_snapshot', body: { lastIncludedIndex: 2 } }]);
  });

  it('make the leader step down if their reply has a higher term', () => {
    expect(step(leaderFarAhead(), installReply(2, 5)).node).toMatchObject({
      currentTerm: 5,
      leadership: null,
    });
  });

  it.each([
    ['from an earlier term', leaderFarAhead({ currentTerm: 2 })],
    ['from a removed server', leaderFarAhead({ peers: ['S3'] })],
    ['to a server that no longer leads', nodeWith({ currentTerm: 1, ...compacted })],
  ])('are not acknowledged by a reply %s', (_, node) => {
    expect(findFact(step(node, installReply(2)), 'snapshot-acknowledged')).toBeUndefined();
  });
});

describe('Fast backup', () => {
  const step = stepperWith(['fast-backup']);

  it('names the first index of the conflicting term, even if the log starts there', () => {
    const follower = nodeWith({ currentTerm: 2, log: logOf(1, 1) });
    const { reply } = step(follower, appendEntries({ term: 2, prevLogIndex: 2, prevLogTerm: 2 }));
    expect(reply).toMatchObject({ success: false, conflictTerm: 1, conflictIndex: 1 });
  });

  it('gives a stale leader no hint', () => {
    const follower = nodeWith({ currentTerm: 2, log: logOf(1, 1) });
    const { reply } = step(follower, appendEntries({ term: 1, prevLogIndex: 2, prevLogTerm: 1 }));
    expect(reply).toEqual({ term: 2, success: false, matchIndex: 0 });
  });
});

describe('A change of members', () => {
  const step = stepperWith(['learners', 'joint-consensus']);
  const members = { voters: ['S1', 'S2', 'S3', 'S4'], learners: [] };
  const reconfigure = { kind: 'reconfigure', members };
  const configuration = { voters: [['S1', 'S2', 'S3']], learners: ['S4'] };
  const log = Log.of([{ term: 1, command: '', configuration }]);

  /** The facts after a follower's reply, when the learner S4 has all entries of its round. */
  function factsAfterRound(catchUp: object, state = {}, commitIndex = 1) {
    const round = { members, learners: ['S4'], round: 1, since: 900, upTo: 1, ...catchUp };
    const changes = { log, commitIndex, lastApplied: commitIndex };
    const leader = leaderWithState({ catchUp: round, ...state }, changes, { match: { S4: 1 } });
    const { facts, node } = step(leader, appendReply('S2', { term: 1, success: true }));
    return { kinds: facts.map(({ kind }) => kind), round: node.leadership?.beyond?.catchUp?.round };
  }

  it('promotes a learner whose round took less than an election timeout', () => {
    expect(factsAfterRound({ since: 801 }).kinds).toContain('caught-up');
  });

  it('starts another round after a slower one, up to the tenth', () => {
    expect(factsAfterRound({ since: 800, round: 9 }).round).toBe(10);
    expect(factsAfterRound({ since: 800, round: 10 }).kinds).toContain('catch-up-failed');
  });

  it('keeps a learner waiting during a handover, and until its own entry is committed', () => {
    const transfer = { to: 'S3', since: 900, until: 1100, isTold: true };
    expect(factsAfterRound({}, { transfer }).round).toBe(1);
    expect(factsAfterRound({}, {}, 0).round).toBe(1);
  });

  it('can skip the catching up', () => {
    const { node } = step(leaderWithState({}), { ...reconfigure, catchUp: false });
    expect(node.log.last()?.command).toBe('MEMBERS S1,S2,S3 + S1,S2,S3,S4');
  });

  it('needs no joint configuration to add a learner, and gives it time to reply', () => {
    const target = { voters: ['S1', 'S2', 'S3'], learners: ['S4'] };
    const { node } = step(leaderWithState({}), { kind: 'reconfigure', members: target });
    expect(node.log.last()?.configuration).toStrictEqual(configuration);
    expect(node.leadership?.beyond?.since).toBe(AT.now);
  });

  it('is committed at once by a leader that is the only voter', () => {
    const target = { voters: ['S1'], learners: ['S2'] };
    const { node } = step(leaderWithState({}, { peers: [] }), {
      kind: 'reconfigure',
      members: target,
    });
    expect(node.commitIndex).toBe(1);
  });

  it('is refused during a handover, and if voters cannot change', () => {
    const transfer = { to: 'S3', since: 900, until: 1100, isTold: true };
    expect(step(leaderWithState({ transfer }), reconfigure).facts).toMatchObject([
      { reason: 'transferring' },
    ]);
    expect(stepperWith(['learners'])(leaderWithState({}), reconfigure).facts).toMatchObject([
      { reason: 'fixed-voters' },
    ]);
  });
});
