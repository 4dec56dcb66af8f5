import { describe, expect, it } from 'vitest';
import { roleOf } from '../../../src/core/raft/node.js';
import {
  AT,
  candidateWith,
  DEADLINE,
  findFact,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const grant = (from: string) => voteReply(from, { term: 1, voteGranted: true });
const rejection = (from: string) => voteReply(from, { term: 1, voteGranted: false });

describe('RequestVote receiver (Figure 2, §5.2, §5.4.1)', () => {
  it('votes for a candidate in its term and sets votedFor', () => {
    const { node, reply } = stepNode(nodeWith({ currentTerm: 1 }), requestVote({ term: 1 }));
    expect(reply).toEqual({ term: 1, voteGranted: true });
    expect(node.votedFor).toBe('S2');
  });

  it('rejects a candidate from an older term and replies with its own (§5.1)', () => {
    const before = nodeWith({ currentTerm: 4 });
    const { node, reply } = stepNode(
      before,
      requestVote({ term: 3, lastLogIndex: 9, lastLogTerm: 3 }),
    );
    expect(reply).toEqual({ term: 4, voteGranted: false });
    expect(node).toBe(before);
  });

  it('rejects a second candidate in the same term (§5.2)', () => {
    const before = nodeWith({ currentTerm: 2, votedFor: 'S3' });
    const { node, reply } = stepNode(before, requestVote({ term: 2, candidateId: 'S2' }));
    expect(reply).toEqual({ term: 2, voteGranted: false });
    expect(node).toBe(before);
  });

  it('grants its vote to the same candidate again, in case the reply was lost', () => {
    const before = nodeWith({ currentTerm: 2, votedFor: 'S2' });
    const { node, reply } = stepNode(before, requestVote({ term: 2, candidateId: 'S2' }));
    expect(reply).toEqual({ term: 2, voteGranted: true });
    expect(node.votedFor).toBe('S2');
  });

  it.each([
    ['candidate', candidateWith({ currentTerm: 3 })],
    ['leader', leaderWith({ currentTerm: 3 })],
  ])('rejects other candidates as a %s, because it voted for itself', (_, before) => {
    const { node, reply } = stepNode(before, requestVote({ term: 3 }));
    expect(reply).toEqual({ term: 3, voteGranted: false });
    expect(node).toBe(before);
  });

  it('adopts a higher term and can vote again in it (§5.1)', () => {
    const before = nodeWith({ currentTerm: 2, votedFor: 'S3' });
    const { node, reply } = stepNode(before, requestVote({ term: 3, candidateId: 'S2' }));
    expect(reply).toEqual({ term: 3, voteGranted: true });
    expect(node).toMatchObject({ currentTerm: 3, votedFor: 'S2' });
  });

  it.each([
    ['candidate', candidateWith({ currentTerm: 2 })],
    ['leader', leaderWith({ currentTerm: 2 })],
  ])('steps down as a %s for a candidate of a higher term, and votes for it', (_, before) => {
    const { node, reply } = stepNode(before, requestVote({ term: 3 }));
    expect(roleOf(node)).toBe('follower');
    expect(reply).toEqual({ term: 3, voteGranted: true });
    expect(node).toMatchObject({ votedFor: 'S2', leaderId: null });
  });

  describe('the up-to-date check (§5.4.1)', () => {
    const voter = nodeWith({ currentTerm: 5, log: logOf(1, 1, 3) });
    it.each([
      ['rejects a longer log with an older last term', 9, 2, false],
      ['rejects a shorter log with the same last term', 2, 3, false],
      ['accepts the same last entry', 3, 3, true],
      ['accepts a longer log with the same last term', 4, 3, true],
      ['accepts a shorter log with a later last term', 1, 4, true],
      ['rejects an empty log', 0, 0, false],
    ])('%s', (_, lastLogIndex, lastLogTerm, voteGranted) => {
      const { node, reply } = stepNode(voter, requestVote({ term: 5, lastLogIndex, lastLogTerm }));
      expect(reply).toEqual({ term: 5, voteGranted });
      expect(node.votedFor).toBe(voteGranted ? 'S2' : null);
    });

    it('accepts an empty log when its own is empty too', () => {
      expect(stepNode(nodeWith(), requestVote()).reply).toEqual({ term: 1, voteGranted: true });
    });

    it('compares the term of its last entry, not its currentTerm', () => {
      const laterTermNode = nodeWith({ currentTerm: 7, log: logOf(1) });
      const { reply } = stepNode(
        laterTermNode,
        requestVote({ term: 7, lastLogIndex: 2, lastLogTerm: 1 }),
      );
      expect(reply).toEqual({ term: 7, voteGranted: true });
    });
  });

  describe('a rejected candidate with a higher term', () => {
    const before = nodeWith({ currentTerm: 2, votedFor: 'S3', log: logOf(1, 2) });
    const refused = stepNode(before, requestVote({ term: 6, lastLogIndex: 1, lastLogTerm: 1 }));

    it('still makes the voter adopt the term (§5.1)', () => {
      expect(refused.reply).toEqual({ term: 6, voteGranted: false });
      expect(refused.node.currentTerm).toBe(6);
    });

    it('leaves the voter free to vote for another candidate in that term', () => {
      expect(refused.node.votedFor).toBeNull();
      const better = requestVote({ term: 6, candidateId: 'S3', lastLogIndex: 2, lastLogTerm: 2 });
      expect(stepNode(refused.node, better).reply).toEqual({ term: 6, voteGranted: true });
    });

    it('does not reset the voter’s election timer', () => {
      expect(refused.node.electionTimer).toBe(OLD_TIMER);
    });
  });

  it('resets the election timer each time it grants its vote (§5.2)', () => {
    const once = stepNode(nodeWith({ currentTerm: 1 }), requestVote());
    expect(once.node.electionTimer).toEqual(FRESH_TIMER);
    const again = stepNode(once.node, requestVote(), { at: { ...AT, now: 1010 } });
    expect(again.node.electionTimer?.deadline).toBe(1210);
  });

  it.each([
    ['of an older term', nodeWith({ currentTerm: 2 })],
    ['after another vote', nodeWith({ currentTerm: 1, votedFor: 'S3' })],
    ['with an older log', nodeWith({ currentTerm: 1, log: logOf(1) })],
  ])('does not reset the election timer when it rejects a candidate %s', (_, before) => {
    expect(stepNode(before, requestVote()).node.electionTimer).toBe(OLD_TIMER);
  });

  it('leaves log, commitIndex and lastApplied unchanged', () => {
    const before = nodeWith({ currentTerm: 1, log: logOf(1, 1), commitIndex: 1, lastApplied: 1 });
    const { node } = stepNode(before, requestVote({ term: 9, lastLogIndex: 5, lastLogTerm: 8 }));
    expect(node).toMatchObject({ log: before.log, commitIndex: 1, lastApplied: 1 });
  });
});

describe('RequestVote sender (Figure 2, Candidates, §5.2)', () => {
  const due = { at: { ...AT, now: OLD_TIMER.deadline } };

  describe('when its election timer expires', () => {
    const before = nodeWith({ currentTerm: 3, leaderId: 'S3', log: logOf(1, 3) });
    const { node, sends } = stepNode(before, DEADLINE, due);

    it('starts an election in the next term and votes for itself', () => {
      expect(roleOf(node)).toBe('candidate');
      expect(node).toMatchObject({ currentTerm: 4, votedFor: 'S1', leaderId: null });
      expect(node.candidacy).toMatchObject({ granted: ['S1'], refused: [] });
    });

    it('asks every other server, with the index and the term of its last entry', () => {
      const body = { term: 4, candidateId: 'S1', lastLogIndex: 2, lastLogTerm: 3 };
      expect(sends).toEqual([
        { to: 'S2', path: '/request_vote', body },
        { to: 'S3', path: '/request_vote', body },
      ]);
    });

    it('resets its election timer', () => {
      expect(node.electionTimer).toEqual({ deadline: 1300, duration: 200 });
    });
  });

  it('sends index 0 and term 0 for an empty log', () => {
    const { sends } = stepNode(nodeWith(), DEADLINE, due);
    expect(sends[0]?.body).toMatchObject({ term: 1, lastLogIndex: 0, lastLogTerm: 0 });
  });

  it('starts a new election in the next term after a split vote', () => {
    const split = candidateWith({
      currentTerm: 4,
      candidacy: {
        term: 4,
        granted: ['S1'],
        refused: ['S2'],
        retryTimer: { deadline: 1120, duration: 50 },
      },
    });
    const { node, sends } = stepNode(split, DEADLINE, due);
    expect(node).toMatchObject({ currentTerm: 5, votedFor: 'S1' });
    expect(node.candidacy).toMatchObject({ granted: ['S1'], refused: [] });
    expect(sends.map(({ to }) => to)).toEqual(['S2', 'S3']);
  });

  it('retries only the voters that have not replied (§5.1)', () => {
    const waiting = candidateWith({
      currentTerm: 2,
      peers: ['S2', 'S3', 'S4', 'S5'],
      candidacy: {
        term: 2,
        granted: ['S1', 'S2'],
        refused: ['S3'],
        retryTimer: { deadline: 1000, duration: 50 },
      },
    });
    const { node, sends } = stepNode(waiting, DEADLINE);
    expect(sends.map(({ to }) => to)).toEqual(['S4', 'S5']);
    expect(sends[0]?.body).toMatchObject({ term: 2, candidateId: 'S1' });
    expect(node.candidacy?.retryTimer).toEqual({ deadline: 1050, duration: 50 });
    expect(node.electionTimer).toBe(OLD_TIMER);
    expect(node.currentTerm).toBe(2);
  });

  it('retries nothing when all voters have replied', () => {
    const answered = candidateWith({
      candidacy: {
        term: 1,
        granted: ['S1'],
        refused: ['S2', 'S3'],
        retryTimer: { deadline: 1000, duration: 50 },
      },
    });
    const { node, sends, facts } = stepNode(answered, DEADLINE);
    expect(sends).toEqual([]);
    expect(facts).toEqual([]);
    expect(roleOf(node)).toBe('candidate');
  });

  it('becomes leader with a majority of votes, including its own', () => {
    const { node } = stepNode(candidateWith(), grant('S2'));
    expect(roleOf(node)).toBe('leader');
  });

  it('needs three votes of five, and more than two of four', () => {
    const ofFive = candidateWith({ peers: ['S2', 'S3', 'S4', 'S5'] });
    const two = stepNode(ofFive, grant('S2')).node;
    expect(roleOf(two)).toBe('candidate');
    expect(roleOf(stepNode(two, grant('S3')).node)).toBe('leader');
    const ofFour = candidateWith({ peers: ['S2', 'S3', 'S4'] });
    expect(roleOf(stepNode(ofFour, grant('S2')).node)).toBe('candidate');
  });

  it('counts a duplicated vote once', () => {
    const once = stepNode(candidateWith({ peers: ['S2', 'S3', 'S4', 'S5'] }), grant('S2')).node;
    const twice = stepNode(once, grant('S2')).node;
    expect(roleOf(twice)).toBe('candidate');
    expect(twice.candidacy?.granted).toEqual(['S1', 'S2']);
  });

  it('stays a candidate when all voters reject it', () => {
    const one = stepNode(candidateWith(), rejection('S2')).node;
    const { node } = stepNode(one, rejection('S3'));
    expect(roleOf(node)).toBe('candidate');
    expect(node.candidacy).toMatchObject({ granted: ['S1'], refused: ['S2', 'S3'] });
    expect(node.electionTimer).toBe(OLD_TIMER);
  });

  it('does not count a vote from an earlier election (§5.1)', () => {
    const { node } = stepNode(
      candidateWith({ currentTerm: 5 }),
      voteReply('S2', { term: 4, voteGranted: true }),
    );
    expect(roleOf(node)).toBe('candidate');
    expect(node.candidacy?.granted).toEqual(['S1']);
  });

  it('checks the term of its request, not the term in the reply', () => {
    const late = voteReply('S2', { term: 5, voteGranted: true }, { term: 4 });
    expect(roleOf(stepNode(candidateWith({ currentTerm: 5 }), late).node)).toBe('candidate');
  });

  it('becomes a follower on a reply with a higher term, and keeps its timer (§5.1)', () => {
    const newerReply = voteReply('S2', { term: 9, voteGranted: false }, { term: 1 });
    const { node } = stepNode(candidateWith(), newerReply);
    expect(roleOf(node)).toBe('follower');
    expect(node).toMatchObject({ currentTerm: 9, votedFor: null, electionTimer: OLD_TIMER });
  });

  it('does not count a granted vote whose reply has a higher term', () => {
    const newerGrant = voteReply('S2', { term: 9, voteGranted: true }, { term: 1 });
    expect(roleOf(stepNode(candidateWith(), newerGrant).node)).toBe('follower');
  });

  it('ignores a vote that arrives after it has accepted another leader of the term', () => {
    const yielded = nodeWith({ currentTerm: 1, votedFor: 'S1', leaderId: 'S3' });
    const { node } = stepNode(yielded, grant('S2'));
    expect(node).toBe(yielded);
  });

  it('keeps nextIndex and matchIndex when a vote arrives after it has won', () => {
    const leader = leaderWith({ log: logOf(1, 1) }, { match: { S2: 2 }, next: { S3: 1 } });
    const { node, sends } = stepNode(leader, grant('S3'));
    expect(node).toBe(leader);
    expect(sends).toEqual([]);
  });

  it('becomes leader at once in a cluster of one', () => {
    const { node, sends, facts } = stepNode(nodeWith({ peers: [] }), DEADLINE, due);
    expect(roleOf(node)).toBe('leader');
    expect(node).toMatchObject({ currentTerm: 1, votedFor: 'S1', leaderId: 'S1' });
    expect(sends).toEqual([]);
    expect(facts.map(({ kind }) => kind)).toEqual(['election-started', 'became-leader']);
  });
});

describe('A new leader (Figure 2, Leaders, §5.2, §5.3)', () => {
  const before = candidateWith({ currentTerm: 4, log: logOf(1, 1, 3), commitIndex: 1 });
  const won = stepNode(before, voteReply('S2', { term: 4, voteGranted: true }));

  it('starts with nextIndex after its last entry and matchIndex 0', () => {
    expect(won.node.leadership).toEqual({
      nextIndex: { S2: 4, S3: 4 },
      matchIndex: { S2: 0, S3: 0 },
      beyond: null,
      sent: {},
      heartbeatTimer: { deadline: 1050, duration: 50 },
    });
  });

  it('sends a heartbeat to everyone at once', () => {
    const body = {
      term: 4,
      leaderId: 'S1',
      prevLogIndex: 3,
      prevLogTerm: 3,
      entries: [],
      leaderCommit: 1,
    };
    expect(won.sends).toEqual([
      { to: 'S2', path: '/append_entries', body },
      { to: 'S3', path: '/append_entries', body },
    ]);
  });

  it('has no election timer or candidacy, and sets leaderId to itself', () => {
    expect(won.node).toMatchObject({ electionTimer: null, candidacy: null, leaderId: 'S1' });
  });

  it('appends and commits nothing', () => {
    expect(won.node).toMatchObject({ log: before.log, commitIndex: 1 });
    expect(findFact(won, 'committed')).toBeUndefined();
  });

  it('resets nextIndex and matchIndex when it is elected again', () => {
    const earlier = leaderWith({ currentTerm: 2, log: logOf(1, 2, 2) }, { match: { S2: 3 } });
    const deposed = stepNode(earlier, requestVote({ term: 3 })).node;
    const campaigning = stepNode(deposed, DEADLINE, { at: { ...AT, now: 1200 } }).node;
    const { node } = stepNode(campaigning, voteReply('S3', { term: 4, voteGranted: true }));
    expect(node.leadership?.matchIndex).toEqual({ S2: 0, S3: 0 });
    expect(node.leadership?.nextIndex).toEqual({ S2: 4, S3: 4 });
  });
});
