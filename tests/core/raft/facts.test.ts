import { describe, expect, it } from 'vitest';
import type { BugName } from '../../../src/core/edits/bugs.js';
import { withBug } from '../../../src/core/edits/bugs.js';
import { CAPABILITY_NAMES, withCapabilities } from '../../../src/core/raft/capabilities.js';
import { PAPER_SECTION_BY_RULE, type RaftFact } from '../../../src/core/raft/facts.js';
import type { RaftInput, RequestVote } from '../../../src/core/raft/messages.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  commandInput,
  DEADLINE,
  entriesFrom,
  findFact,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

type Kind = RaftFact['kind'];
type Case = readonly [when: string, taken: ReturnType<typeof stepNode>, fact: object];

const due = { at: { ...AT, now: OLD_TIMER.deadline } };
const log = logOf(1, 1, 3);
const follower = nodeWith({ currentTerm: 4, leaderId: 'S2', log });

/** The `despite` field of the fact that a node with a bug emits. */
function despiteOf(
  node: RaftNode,
  input: RaftInput,
  mistake: BugName,
  kind: RaftFact['kind'],
): unknown {
  const { facts } = stepNode(node, input, { rules: withBug(FIGURE_2_RULES, mistake) });
  const fact = facts.find((one) => one.kind === kind);
  return fact !== undefined && 'despite' in fact ? fact.despite : undefined;
}

const allCapabilities = withCapabilities(FIGURE_2_RULES, CAPABILITY_NAMES);

const leaderWithCapabilities = (changes: Partial<RaftNode>, more: object = {}): RaftNode => {
  const node = leaderWith(changes);
  const state = {
    since: 0,
    heardAt: {},
    transfer: null,
    hasYielded: false,
    readRound: 0,
    heardRound: {},
    reads: [],
  };
  return { ...node, leadership: { ...node.leadership!, beyond: { ...state, ...more } } };
};
const capabilityLeader = leaderWithCapabilities({});
const singleLeader: RaftNode = {
  ...capabilityLeader,
  peers: [],
};
const transferringLeader = leaderWithCapabilities(
  {},
  {
    since: 990,
    transfer: { to: 'S2', since: 700, until: 900, isTold: true },
  },
);
const preCandidate = candidateWith({
  currentTerm: 1,
  candidacy: { ...candidateWith().candidacy!, term: 2 },
});

const preVote = (changes: Partial<RequestVote> = {}): RaftInput & { kind: 'request' } => ({
  kind: 'request',
  path: '/pre_vote',
  body: { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0, ...changes },
});
const preVoteReply = (voteGranted: boolean): RaftInput => ({
  kind: 'reply',
  from: 'S2',
  path: '/pre_vote',
  request: { term: 2, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 },
  sentAt: 990,
  body: { term: 1, voteGranted },
});

/** Emitted by the server around the node. */
type ServerFactKind = 'read-locally';

/** Their facts take several steps, and have their own tests. */
const MULTI_STEP_RULES = ['snapshots', 'sessions', 'members', 'learners'] as const;

type SingleStepKind = Exclude<RaftFact, { rule: (typeof MULTI_STEP_RULES)[number] }>['kind'];

/** For each kind of fact, the steps that report it, and its values. */
const casesByKind: Record<Exclude<SingleStepKind, ServerFactKind>, readonly Case[]> = {
  'election-started': [
    [
      'a follower’s timer expires',
      stepNode(nodeWith({ currentTerm: 2 }), DEADLINE, due),
      { rule: 'followers-2', node: 'S1', term: 3, before: 2, waited: 150, asked: 2 },
    ],
    [
      'a candidate’s timer expires',
      stepNode(candidateWith({ currentTerm: 2 }), DEADLINE, due),
      { rule: 'candidates-4', node: 'S1', term: 3, before: 2, waited: 150, asked: 2 },
    ],
  ],
  'votes-requested-again': [
    [
      'a candidate has no reply yet',
      stepNode(candidateWith(), DEADLINE),
      { rule: 'retry-rpc', node: 'S1', term: 1, from: ['S2', 'S3'] },
    ],
  ],
  'vote-granted': [
    [
      'it votes',
      stepNode(nodeWith(), requestVote()),
      {
        rule: 'request-vote-2',
        node: 'S1',
        candidate: 'S2',
        term: 1,
        votedFor: null,
        restartsTimer: true,
      },
    ],
  ],
  'vote-refused': [
    [
      'the candidate’s term is over',
      stepNode(nodeWith({ currentTerm: 4 }), requestVote({ term: 2 })),
      {
        rule: 'request-vote-1',
        reason: 'stale-term',
        node: 'S1',
        candidate: 'S2',
        term: 2,
        currentTerm: 4,
      },
    ],
    [
      'it has voted for another',
      stepNode(nodeWith({ currentTerm: 1, votedFor: 'S3' }), requestVote()),
      {
        rule: 'request-vote-2',
        reason: 'already-voted',
        node: 'S1',
        candidate: 'S2',
        term: 1,
        votedFor: 'S3',
      },
    ],
    [
      'its own log is more up to date',
      stepNode(follower, requestVote({ term: 4, lastLogIndex: 7, lastLogTerm: 2 })),
      {
        rule: 'request-vote-2',
        reason: 'log-behind',
        node: 'S1',
        candidate: 'S2',
        term: 4,
        lastLogIndex: 7,
        lastLogTerm: 2,
        ownLastLogIndex: 3,
        ownLastLogTerm: 3,
      },
    ],
  ],
  'vote-counted': [
    [
      'a vote is granted',
      stepNode(
        candidateWith({ peers: ['S2', 'S3', 'S4', 'S5'] }),
        voteReply('S3', { term: 1, voteGranted: true }),
      ),
      {
        rule: 'candidates-2',
        node: 'S1',
        voter: 'S3',
        granted: true,
        term: 1,
        votes: 2,
        needed: 3,
        again: false,
      },
    ],
    [
      'a vote is refused',
      stepNode(candidateWith(), voteReply('S3', { term: 1, voteGranted: false })),
      {
        rule: 'candidates-2',
        node: 'S1',
        voter: 'S3',
        granted: false,
        term: 1,
        votes: 1,
        needed: 2,
        again: false,
      },
    ],
  ],
  'became-leader': [
    [
      'a majority has voted for it',
      stepNode(candidateWith(), voteReply('S2', { term: 1, voteGranted: true })),
      { rule: 'candidates-2', node: 'S1', term: 1, votes: 2, clusterSize: 3, remembers: false },
    ],
  ],
  'term-adopted': (
    [
      ['follower', nodeWith({ currentTerm: 1 })],
      ['candidate', candidateWith()],
      ['leader', leaderWith()],
    ] as const
  ).map(([role, node]) => [
    `a ${role} learns of a higher term`,
    stepNode(node, requestVote({ term: 6 })),
    { rule: 'all-servers-2', node: 'S1', from: 1, to: 6, role },
  ]),
  'leader-recognised': [
    [
      'a follower hears from its leader for the first time',
      stepNode(nodeWith({ currentTerm: 1 }), appendEntries()),
      { rule: 'followers-1', node: 'S1', leader: 'S2', term: 1 },
    ],
    [
      'a candidate hears of the winner',
      stepNode(candidateWith(), appendEntries({ leaderId: 'S3' })),
      { rule: 'candidates-3', node: 'S1', leader: 'S3', term: 1 },
    ],
  ],
  'append-refused': [
    [
      'the sender’s term is over',
      stepNode(follower, appendEntries({ term: 3 })),
      {
        rule: 'append-entries-1',
        reason: 'stale-term',
        node: 'S1',
        leader: 'S2',
        term: 3,
        currentTerm: 4,
      },
    ],
    [
      'there is no entry at prevLogIndex',
      stepNode(follower, appendEntries({ term: 4, prevLogIndex: 5, prevLogTerm: 4 })),
      {
        rule: 'append-entries-2',
        reason: 'no-entry',
        node: 'S1',
        leader: 'S2',
        term: 4,
        prevLogIndex: 5,
        prevLogTerm: 4,
        lastLogIndex: 3,
        ownTerm: null,
      },
    ],
    [
      'the entry there is from another term',
      stepNode(follower, appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 2 })),
      {
        rule: 'append-entries-2',
        reason: 'other-term',
        node: 'S1',
        leader: 'S2',
        term: 4,
        prevLogIndex: 3,
        prevLogTerm: 2,
        lastLogIndex: 3,
        ownTerm: 3,
      },
    ],
  ],
  'append-accepted': [
    [
      'a heartbeat passes the consistency check',
      stepNode(follower, appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 3 })),
      {
        rule: 'append-entries-2',
        node: 'S1',
        leader: 'S2',
        term: 4,
        prevLogIndex: 3,
        entries: 0,
        from: 4,
        stored: 0,
      },
    ],
    [
      'one entry of two is new',
      stepNode(
        follower,
        appendEntries({ term: 4, prevLogIndex: 2, prevLogTerm: 1, entries: entriesFrom(3, 3, 4) }),
      ),
      {
        rule: 'append-entries-4',
        node: 'S1',
        leader: 'S2',
        term: 4,
        prevLogIndex: 2,
        entries: 2,
        from: 4,
        stored: 1,
      },
    ],
  ],
  'entries-deleted': [
    [
      'entries conflict',
      stepNode(
        follower,
        appendEntries({ term: 4, prevLogIndex: 1, prevLogTerm: 1, entries: entriesFrom(2, 2) }),
      ),
      { rule: 'append-entries-3', node: 'S1', from: 2, to: 3, ownTerm: 1, leaderTerm: 2 },
    ],
  ],
  'heartbeat-sent': [
    [
      'the interval is over',
      stepNode(leaderWith({ currentTerm: 5 }), DEADLINE),
      { rule: 'leaders-1', node: 'S1', term: 5 },
    ],
  ],
  'entry-stored': [
    [
      'a leader takes a command',
      stepNode(leaderWith({ currentTerm: 5, log }), commandInput('DEL x')),
      {
        rule: 'leaders-2',
        node: 'S1',
        index: 4,
        term: 5,
        command: 'DEL x',
        sent: 2,
        others: 2,
      },
    ],
    [
      'a leader begins its term with an empty entry',
      stepNode(
        candidateWith({ currentTerm: 5, log }),
        voteReply('S3', { term: 5, voteGranted: true }),
        { rules: withCapabilities(FIGURE_2_RULES, ['no-op']) },
      ),
      { rule: 'no-op', node: 'S1', index: 4, term: 5, command: '', sent: 2, others: 2 },
    ],
  ],
  'append-acknowledged': [
    [
      'a follower confirms',
      stepNode(
        leaderWith({ currentTerm: 3, log }, { match: { S2: 1 } }),
        appendReply('S2', { term: 3, success: true }, { prevLogIndex: 3 }),
      ),
      { rule: 'leaders-3', node: 'S1', follower: 'S2', matchIndex: 3, before: 1 },
    ],
    [
      'a follower confirms the same index again',
      stepNode(
        leaderWith({ currentTerm: 3, log }, { match: { S2: 3 } }),
        appendReply('S2', { term: 3, success: true }, { prevLogIndex: 3 }),
      ),
      { rule: 'leaders-3', node: 'S1', follower: 'S2', matchIndex: 3, before: 3 },
    ],
  ],
  'commit-withheld': [
    [
      'a majority has an entry from an earlier term',
      stepNode(
        leaderWith({ currentTerm: 4, log }),
        appendReply('S2', { term: 4, success: true }, { prevLogIndex: 3 }),
      ),
      {
        rule: 'leaders-4',
        node: 'S1',
        index: 3,
        term: 3,
        command: 'SET x = 3.3',
        currentTerm: 4,
        copies: 2,
        clusterSize: 3,
      },
    ],
  ],
  'next-index-lowered': [
    [
      'a follower rejects entries',
      stepNode(
        leaderWith({ currentTerm: 3, log }),
        appendReply('S2', { term: 3, success: false }, { prevLogIndex: 3 }),
      ),
      { rule: 'leaders-3', node: 'S1', follower: 'S2', nextIndex: 3, before: 4 },
    ],
  ],
  'rejection-ignored': [
    [
      'a rejection is about an earlier attempt',
      stepNode(
        leaderWith({ currentTerm: 3, log }),
        appendReply('S2', { term: 3, success: false }, { prevLogIndex: 2 }),
      ),
      { rule: 'leaders-3', node: 'S1', follower: 'S2', prevLogIndex: 2 },
    ],
  ],
  committed: [
    [
      'a majority holds an entry of the leader’s term',
      stepNode(
        leaderWith({ currentTerm: 3, log, commitIndex: 1, lastApplied: 1 }),
        appendReply('S2', { term: 3, success: true }, { prevLogIndex: 3 }),
      ),
      { rule: 'leaders-4', node: 'S1', from: 1, to: 3, copies: 2, clusterSize: 3 },
    ],
  ],
  'commit-learned': [
    [
      'the leader has committed more',
      stepNode(
        { ...follower, commitIndex: 1, lastApplied: 1 },
        appendEntries({ term: 4, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 3 }),
      ),
      { rule: 'append-entries-5', node: 'S1', from: 1, to: 2, leaderCommit: 3 },
    ],
  ],
  applied: [
    [
      'commitIndex rises',
      stepNode(
        { ...follower, commitIndex: 1, lastApplied: 1 },
        appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 3, leaderCommit: 3 }),
      ),
      { rule: 'all-servers-1', node: 'S1', from: 1, to: 3 },
    ],
  ],
  'reply-ignored': [
    [
      'its request is from an earlier term',
      stepNode(
        leaderWith({ currentTerm: 5 }),
        appendReply('S3', { term: 4, success: true }, { prevLogIndex: 0 }),
      ),
      {
        rule: 'stale-reply',
        reason: 'older-term',
        node: 'S1',
        from: 'S3',
        requestTerm: 4,
        currentTerm: 5,
      },
    ],
    [
      'the election is decided',
      stepNode(leaderWith({ currentTerm: 5 }), voteReply('S3', { term: 5, voteGranted: true })),
      {
        rule: 'stale-reply',
        reason: 'election-over',
        node: 'S1',
        from: 'S3',
        requestTerm: 5,
        currentTerm: 5,
      },
    ],
  ],
  'not-leader': [
    [
      'a follower gets a client’s command',
      stepNode(follower, commandInput('GET x')),
      { rule: 'client-to-leader', node: 'S1', leader: 'S2', command: 'GET x' },
    ],
    [
      'nobody leads',
      stepNode(candidateWith(), commandInput('GET x')),
      { rule: 'client-to-leader', node: 'S1', leader: null, command: 'GET x' },
    ],
  ],

  // Beyond Figure 2
  'pre-vote-started': [
    [
      'a follower’s timer expires',
      stepNode(nodeWith({ currentTerm: 2 }), DEADLINE, { ...due, rules: allCapabilities }),
      { rule: 'pre-vote', node: 'S1', term: 3, currentTerm: 2, waited: 150, asked: 2 },
    ],
  ],
  'pre-vote-granted': [
    [
      'it has not heard from a leader',
      stepNode(nodeWith(), preVote()),
      { rule: 'pre-vote', node: 'S1', candidate: 'S2', term: 1 },
    ],
  ],
  'pre-vote-refused': [
    [
      'it is in that term',
      stepNode(nodeWith({ currentTerm: 4 }), preVote({ term: 4 })),
      {
        rule: 'pre-vote',
        reason: 'stale-term',
        node: 'S1',
        candidate: 'S2',
        term: 4,
        currentTerm: 4,
      },
    ],
    [
      'it has heard from a leader',
      stepNode({ ...follower, leaderHeardAt: 900 }, preVote({ term: 5, lastLogTerm: 9 })),
      {
        rule: 'pre-vote',
        reason: 'has-leader',
        node: 'S1',
        candidate: 'S2',
        term: 5,
        leader: 'S2',
        ago: 100,
      },
    ],
    [
      'its own log is newer',
      stepNode(follower, preVote({ term: 5, lastLogIndex: 1, lastLogTerm: 1 })),
      {
        rule: 'pre-vote',
        reason: 'log-behind',
        node: 'S1',
        candidate: 'S2',
        term: 5,
        lastLogIndex: 1,
        lastLogTerm: 1,
        ownLastLogIndex: 3,
        ownLastLogTerm: 3,
      },
    ],
  ],
  'pre-vote-counted': [
    [
      'a voter replies',
      stepNode(preCandidate, preVoteReply(false)),
      {
        rule: 'pre-vote',
        node: 'S1',
        voter: 'S2',
        granted: false,
        term: 2,
        votes: 1,
        needed: 2,
      },
    ],
  ],
  'stepped-down': [
    [
      'no follower has replied',
      stepNode(capabilityLeader, DEADLINE, { rules: allCapabilities }),
      {
        rule: 'check-quorum',
        node: 'S1',
        term: 1,
        heard: 1,
        clusterSize: 3,
        within: 200,
      },
    ],
  ],
  'transfer-started': [
    [
      'it is told to hand over',
      stepNode(capabilityLeader, { kind: 'transfer', to: 'S2' }, { rules: allCapabilities }),
      { rule: 'transfer', node: 'S1', to: 'S2', term: 1, missing: 0 },
    ],
  ],
  'timeout-now-sent': [
    [
      'the other log is complete',
      stepNode(capabilityLeader, { kind: 'transfer', to: 'S2' }, { rules: allCapabilities }),
      { rule: 'transfer', node: 'S1', to: 'S2', term: 1 },
    ],
  ],
  'timeout-now-ignored': [
    [
      'the term is over',
      stepNode(follower, {
        kind: 'request',
        path: '/timeout_now',
        body: { term: 3, leaderId: 'S3' },
      }),
      { rule: 'transfer', node: 'S1', leader: 'S3', term: 3, currentTerm: 4 },
    ],
  ],
  'transfer-given-up': [
    [
      'nobody has taken over',
      stepNode(transferringLeader, DEADLINE, { rules: allCapabilities }),
      { rule: 'transfer', node: 'S1', to: 'S2', waited: 300 },
    ],
  ],
  'read-taken': [
    [
      'a majority has to confirm',
      stepNode(
        { ...capabilityLeader, log: logOf(1), commitIndex: 1 },
        { kind: 'read', call: 1, command: 'GET x', by: 'index' },
        { rules: allCapabilities },
      ),
      { rule: 'read-index', node: 'S1', command: 'GET x', readIndex: 1, asked: 2 },
    ],
  ],
  'read-waits': [
    [
      'it has committed nothing in its term',
      stepNode(
        capabilityLeader,
        { kind: 'read', call: 1, command: 'GET x', by: 'index' },
        { rules: allCapabilities },
      ),
      { rule: 'read-index', node: 'S1', command: 'GET x', term: 1 },
    ],
  ],
  'read-confirmed': [
    [
      'it is its own majority',
      stepNode(
        { ...singleLeader, log: logOf(1), commitIndex: 1 },
        { kind: 'read', call: 1, command: 'GET x', by: 'index' },
        { rules: allCapabilities },
      ),
      {
        rule: 'read-index',
        node: 'S1',
        command: 'GET x',
        readIndex: 1,
        heard: 1,
        clusterSize: 1,
      },
    ],
  ],
  'read-by-lease': [
    [
      'nobody else can be elected',
      stepNode(
        { ...singleLeader, log: logOf(1), commitIndex: 1 },
        { kind: 'read', call: 1, command: 'GET x', by: 'lease' },
        { rules: allCapabilities },
      ),
      { rule: 'lease-reads', node: 'S1', command: 'GET x', readIndex: 1, left: 160 },
    ],
  ],
};

describe.each(Object.entries(casesByKind))('the fact %s', (kind, cases) => {
  it.each(cases)('is emitted with the compared values when %s', (_, result, values) => {
    const fact = findFact(result, kind as Kind);
    expect(fact).toEqual({ kind, ...values });
    expect(PAPER_SECTION_BY_RULE).toHaveProperty([fact?.rule ?? '']);
  });
});

describe('facts', () => {
  it('cite every rule that has a section in the paper', () => {
    const cited = Object.values(casesByKind).flatMap((cases) =>
      cases.flatMap(([, result]) => result.facts.map(({ rule }) => rule)),
    );
    expect([...new Set(cited), ...MULTI_STEP_RULES].toSorted()).toEqual(
      Object.keys(PAPER_SECTION_BY_RULE).toSorted(),
    );
  });

  it('are emitted in the order of the decisions', () => {
    const deposed = stepNode(leaderWith({ log: logOf(1) }), requestVote({ term: 2 }));
    expect(deposed.facts.map(({ kind }) => kind)).toEqual(['term-adopted', 'vote-refused']);
    const replaced = stepNode(
      nodeWith({ currentTerm: 1, log: logOf(1, 1) }),
      appendEntries({
        term: 2,
        prevLogIndex: 1,
        prevLogTerm: 1,
        entries: entriesFrom(2, 2),
        leaderCommit: 2,
      }),
    );
    expect(replaced.facts.map(({ kind }) => kind)).toEqual([
      'term-adopted',
      'leader-recognised',
      'entries-deleted',
      'append-accepted',
      'commit-learned',
      'applied',
    ]);
  });

  it('name the correct decision in "despite" when a buggy rule decides', () => {
    const beyond = appendEntries({ term: 4, prevLogIndex: 5, prevLogTerm: 4, leaderCommit: 5 });
    const first = appendEntries({ term: 4, entries: entriesFrom(1, 1) });
    const conflict = appendEntries({
      term: 4,
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: entriesFrom(2, 4),
    });
    expect(despiteOf(follower, beyond, 'heartbeats-unchecked', 'append-accepted')).toBe('no-match');
    expect(despiteOf(follower, first, 'appends-blindly', 'append-accepted')).toBe('stored-already');
    expect(despiteOf(follower, first, 'always-truncates', 'entries-deleted')).toBe('no-conflict');
    expect(despiteOf(follower, conflict, 'tail-kept', 'entries-deleted')).toBe('tail-kept');
    expect(despiteOf(follower, conflict, 'no-bounds-check', 'entries-deleted')).toBe(undefined);
    const leads = leaderWith({ currentTerm: 4, log });
    const refused = appendReply('S2', { term: 4, success: false }, { prevLogIndex: 3 });
    const late = appendReply('S2', { term: 1, success: true }, { prevLogIndex: 3 });
    const short = appendReply('S2', { term: 4, success: true }, { prevLogIndex: 1 });
    const acknowledged = 'append-acknowledged';
    expect(despiteOf(leads, refused, 'reply-success-ignored', acknowledged)).toBe('refused');
    expect(despiteOf(leads, late, 'late-acks-counted', acknowledged)).toBe('older-term');
    expect(despiteOf(leads, short, 'match-is-last-index', acknowledged)).toEqual({ vouched: 1 });
  });

  it('do not report a leader that the follower already knows', () => {
    const known = stepNode(nodeWith({ currentTerm: 1, leaderId: 'S2' }), appendEntries());
    expect(known.facts.map(({ kind }) => kind)).toEqual(['append-accepted']);
  });
});
