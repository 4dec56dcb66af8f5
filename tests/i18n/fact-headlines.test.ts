import { describe, expect, it } from 'vitest';
import { createFirstMoment } from '../../src/core/history/moment.js';
import { formatFactHeadline } from '../../src/app/ui/fact-headline.js';
import type { Language } from '../../src/i18n/languages.js';
import type { Fact, CommandRefusalReason } from '../../src/core/simulation/facts.js';
import { DEFAULT_SETTINGS } from '../../src/core/simulation/settings.js';
import { languages } from '../support/languages.js';

type Kind = Fact['kind'];
type FieldsOf<K extends Kind> =
  Extract<Fact, { kind: K }> extends infer F ? (F extends Fact ? Omit<F, 'kind'> : never) : never;

const you = { by: 'you' } as const;
const byRandomFaults = { by: 'weather' } as const;
const request = {
  exchange: 1,
  from: 'S1',
  to: 'S2',
  path: '/request_vote',
  leg: 'request',
} as const;
const reply = { ...request, leg: 'reply' } as const;
const call = { call: 1, node: 'S2', command: 'SET x = 5' };
const vote = { node: 'S2', candidate: 'S1', term: 3 };
const append = { node: 'S2', leader: 'S1', term: 3, prevLogIndex: 4 };

const snapshot = { rule: 'snapshots', node: 'S2', lastIncludedIndex: 5 } as const;
const offered = { ...snapshot, leader: 'S1', term: 3 };
const numbered = { rule: 'sessions', node: 'S2', client: 'C1', sequence: 7, index: 4 } as const;
const learning = { rule: 'learners', node: 'S1', learners: ['S4'] } as const;

const REFUSALS: Readonly<Record<CommandRefusalReason, true>> = {
  'no-such-node': true,
  'no-such-link': true,
  'node-down': true,
  'node-up': true,
  'node-paused': true,
  'node-not-paused': true,
  'no-leader': true,
  'leader-has-no-election-timer': true,
  'no-heartbeat-timer': true,
  'cannot-send': true,
  'no-election-timers': true,
  'not-a-command': true,
  'no-such-message': true,
  'wrong-setting': true,
  'node-in-two-groups': true,
  'no-such-mistake': true,
  'unreadable-line': true,
  'capability-off': true,
  'leads-already': true,
  'not-a-voter': true,
  'not-applied': true,
  'nothing-to-compact': true,
};

/** Every kind of fact with every variant of its text. A missing kind fails the type check. */
const FACTS: { readonly [K in Kind]: readonly FieldsOf<K>[] } = {
  'election-started': [
    { rule: 'followers-2', node: 'S1', term: 3, before: 2, waited: 180, asked: 2 },
    { rule: 'followers-2', node: 'S1', term: 1, before: 0, waited: 180, asked: 0 },
    { rule: 'candidates-4', node: 'S1', term: 4, before: 3, waited: 250, asked: 2 },
    { rule: 'candidates-4', node: 'S1', term: 4, before: 4, waited: 250, asked: 2 },
  ],
  'votes-requested-again': [{ rule: 'retry-rpc', node: 'S1', term: 3, from: ['S2', 'S3'] }],
  'vote-granted': (
    [
      { votedFor: null, restartsTimer: true },
      { votedFor: vote.candidate, restartsTimer: false },
      { votedFor: 'S3', restartsTimer: true, despite: 'already-voted' },
      { votedFor: null, restartsTimer: true, despite: 'log-behind' },
    ] as const
  ).map((variant) => ({ rule: 'request-vote-2', ...vote, ...variant })),
  'vote-refused': [
    { rule: 'check-quorum', reason: 'has-leader', ...vote, leader: 'S3', ago: 40 },
    { rule: 'check-quorum', reason: 'has-leader', ...vote, leader: 'S2', ago: 0 },
    { rule: 'request-vote-1', reason: 'stale-term', ...vote, currentTerm: 4 },
    { rule: 'request-vote-2', reason: 'already-voted', ...vote, votedFor: 'S3' },
    ...([3, 2] as const).map((lastLogTerm) => ({
      rule: 'request-vote-2' as const,
      reason: 'log-behind' as const,
      ...vote,
      lastLogIndex: 4,
      lastLogTerm,
      ownLastLogIndex: 6,
      ownLastLogTerm: 3,
    })),
    {
      rule: 'request-vote-2',
      reason: 'log-behind',
      ...vote,
      lastLogIndex: 0,
      lastLogTerm: 0,
      ownLastLogIndex: 1,
      ownLastLogTerm: 1,
    },
    {
      rule: 'request-vote-2',
      reason: 'log-behind',
      ...vote,
      lastLogIndex: 2,
      lastLogTerm: 3,
      ownLastLogIndex: 4,
      ownLastLogTerm: 2,
      despite: 'up-to-date',
    },
  ],
  'vote-counted': (
    [
      { granted: true, again: false },
      { granted: true, again: true },
      { granted: false, again: false },
      { granted: true, again: true, despite: 'twice' },
      { granted: true, again: false, despite: { requestTerm: 2 } },
    ] as const
  ).map((variant) => ({
    rule: 'candidates-2',
    node: 'S1',
    voter: 'S2',
    term: 3,
    votes: 2,
    needed: 3,
    ...variant,
  })),
  'became-leader': (
    [
      { votes: 3 },
      { votes: 2, despite: 'too-few' },
      { votes: 3, despite: 'late-vote' },
      { votes: 3, byTransfer: true },
    ] as const
  ).map((variant) => ({
    rule: 'candidates-2',
    node: 'S1',
    term: 3,
    clusterSize: 5,
    remembers: false,
    ...variant,
  })),
  'term-adopted': (['follower', 'candidate', 'leader'] as const).map((role) => ({
    rule: 'all-servers-2',
    node: 'S2',
    from: 2,
    to: 3,
    role,
  })),
  'leader-recognised': [{ rule: 'candidates-3', node: 'S2', leader: 'S1', term: 3 }],
  'append-refused': [
    {
      rule: 'append-entries-1',
      reason: 'stale-term',
      node: 'S2',
      leader: 'S1',
      term: 3,
      currentTerm: 4,
    },
    ...([null, 1] as const).map((ownTerm) => ({
      rule: 'append-entries-2' as const,
      reason: ownTerm === null ? ('no-entry' as const) : ('other-term' as const),
      ...append,
      prevLogTerm: 2,
      lastLogIndex: 3,
      ownTerm,
    })),
  ],
  'entries-deleted': [4, 5, 6, 7].map((to) => ({
    rule: 'append-entries-3',
    node: 'S2',
    from: 4,
    to,
    ownTerm: 2,
    leaderTerm: 3,
    ...(to === 5 && { despite: 'tail-kept' as const }),
    ...(to === 7 && { despite: 'no-conflict' as const }),
  })),
  'append-accepted': [
    { rule: 'append-entries-2', ...append, entries: 0, from: 5, stored: 0 },
    { rule: 'append-entries-2', ...append, prevLogIndex: 0, entries: 0, from: 1, stored: 0 },
    { rule: 'append-entries-2', ...append, entries: 0, from: 5, stored: 0, despite: 'no-match' },
    { rule: 'append-entries-4', ...append, entries: 2, from: 5, stored: 0 },
    { rule: 'append-entries-4', ...append, entries: 2, from: 6, stored: 1 },
    { rule: 'append-entries-4', ...append, prevLogIndex: 0, entries: 2, from: 1, stored: 2 },
    {
      rule: 'append-entries-4',
      ...append,
      entries: 2,
      from: 7,
      stored: 2,
      despite: 'stored-already',
    },
  ],
  'heartbeat-sent': [{ rule: 'leaders-1', node: 'S1', term: 3 }],
  'entry-stored': [2, 1, 0].map((sent) => ({
    rule: 'leaders-2',
    node: 'S1',
    index: 5,
    term: 3,
    command: 'SET x = 5',
    sent,
    others: 2,
  })),
  'append-acknowledged': (
    [
      { matchIndex: 4 },
      { matchIndex: 6 },
      { matchIndex: 6, despite: 'refused' },
      { matchIndex: 6, despite: 'older-term' },
      { matchIndex: 6, despite: { vouched: 5 } },
    ] as const
  ).map((variant) => ({ rule: 'leaders-3', node: 'S1', follower: 'S2', before: 4, ...variant })),
  'commit-withheld': [
    {
      rule: 'leaders-4',
      node: 'S1',
      index: 2,
      term: 2,
      command: 'SET x = 2',
      currentTerm: 4,
      copies: 3,
      clusterSize: 5,
    },
  ],
  'next-index-lowered': [
    { rule: 'leaders-3', node: 'S1', follower: 'S2', nextIndex: 4, before: 5 },
  ],
  'rejection-ignored': [{ rule: 'leaders-3', node: 'S1', follower: 'S2', prevLogIndex: 4 }],
  committed: (
    [
      { to: 5, copies: 3 },
      { to: 7, copies: 3 },
      { to: 5, copies: 2, despite: 'too-few' },
      { to: 5, copies: 3, despite: 'earlier-term' },
    ] as const
  ).map((variant) => ({ rule: 'leaders-4', node: 'S1', from: 4, clusterSize: 5, ...variant })),
  'commit-learned': [5, 7].map((to) => ({
    rule: 'append-entries-5',
    node: 'S2',
    from: 4,
    to,
    leaderCommit: 7,
    ...(to === 7 && { despite: { vouched: 6 } }),
  })),
  applied: [5, 7].map((to) => ({ rule: 'all-servers-1', node: 'S2', from: 4, to })),
  'reply-ignored': (['older-term', 'election-over'] as const).map((reason) => ({
    rule: 'stale-reply',
    reason,
    node: 'S1',
    from: 'S2',
    requestTerm: 2,
    currentTerm: 3,
  })),
  'not-leader': [null, 'S1'].map((leader) => ({
    rule: 'client-to-leader',
    node: 'S2',
    leader,
    command: 'SET x = 5',
  })),
  killed: [
    { ...you, node: 'S1', loses: [], term: 2, entries: 3 },
    {
      ...byRandomFaults,
      node: 'S1',
      loses: ['currentTerm', 'votedFor', 'log'],
      term: 0,
      entries: 0,
    },
    { ...byRandomFaults, node: 'S1', loses: ['log'], term: 2, entries: 0 },
    { ...byRandomFaults, node: 'S1', loses: [{ newest: 1 }], term: 2, entries: 3 },
    { ...byRandomFaults, node: 'S1', loses: ['votedFor', { newest: 2 }], term: 2, entries: 3 },
    { ...byRandomFaults, node: 'S1', loses: [{ newest: 2 }], term: 2, entries: 3 },
  ],
  restarted: [
    { ...you, node: 'S1', entries: 0 },
    { ...byRandomFaults, node: 'S1', entries: 3 },
  ],
  wiped: [you, byRandomFaults].map((by) => ({ ...by, node: 'S1' })),
  frozen: [you, byRandomFaults].map((by) => ({ ...by, node: 'S1' })),
  thawed: [
    { ...you, node: 'S1', waiting: 0 },
    { ...byRandomFaults, node: 'S1', waiting: 2 },
  ],
  'timed-out-by-hand': [you, byRandomFaults].map((by) => ({ ...by, node: 'S1' })),
  'beat-by-hand': [you, byRandomFaults].flatMap((by) => [
    { ...by, node: 'S1' },
    { ...by, node: 'S1', isCandidate: true as const },
  ]),
  'sent-by-hand': [{ ...you, node: 'S1', to: 'S2', first: 1, upTo: 2 }],
  'clock-set': [1, 2].map((rate) => ({ ...you, node: 'S1', rate })),
  'timer-set': (['you', 'script'] as const).map((by) => ({ by, node: 'S1', ms: 160 })),
  'timer-reset': [true, false].map((isHeartbeat) => ({ node: 'S2', leader: 'S1', isHeartbeat })),
  'timers-met': [{ ...you, at: 400, nodes: ['S1', 'S2'] }],
  'timers-spread': [{ ...you, nodes: ['S1', 'S2'] }],
  'stream-set': [
    { ...you, to: 'leader', every: 100 },
    { ...you, to: 'S2', every: 100 },
    { ...you, to: 'S2', every: null },
  ],
  'cluster-begun': [
    { ...you, nodes: 1, preset: 'memory-only' },
    { ...you, nodes: 5, preset: 'figure-2' },
  ],
  'settings-changed': [
    { ...you, settings: { ...DEFAULT_SETTINGS, entriesPerRequest: 1 } },
    { ...byRandomFaults, settings: DEFAULT_SETTINGS },
  ],
  'link-cut': [
    { ...you, from: 'S1', to: 'S2', both: true },
    { ...byRandomFaults, from: 'S1', to: 'S2', both: false },
  ],
  'link-healed': [
    { ...you, from: 'S1', to: 'S2', both: true },
    { ...byRandomFaults, from: 'S1', to: 'S2', both: false },
  ],
  partitioned: [you, byRandomFaults].map((by) => ({ ...by, groups: [['S1'], ['S2', 'S3']] })),
  isolated: [
    { by: 'you', node: 'S1' },
    { by: 'script', node: 'S1' },
  ],
  reconnected: [
    { by: 'you', node: 'S1', peers: ['S2', 'S3'] },
    { by: 'script', node: 'S1', peers: ['S2'] },
  ],
  'network-healed': [you, byRandomFaults],
  'latency-set': [{ ...you, from: 'S1', to: 'S2', ms: 60 }],
  'link-set': [
    { ...you, from: 'S1', to: 'S2', latency: null, loss: 0 },
    { ...you, from: 'S1', to: 'S2', latency: null, loss: null },
    { ...you, from: 'S1', to: 'S2', latency: [10, 20], loss: 0.5 },
  ],
  'message-dropped': [
    { ...you, ...request },
    { ...byRandomFaults, ...reply },
  ],
  'message-delivered': [
    { ...you, ...request },
    { ...byRandomFaults, ...reply },
  ],
  'message-delayed': [
    { ...you, ...request, ms: 50 },
    { ...byRandomFaults, ...reply, ms: 50 },
  ],
  'message-duplicated': [
    { ...you, ...request },
    { ...byRandomFaults, ...reply },
  ],
  'weather-set': [0, 0.5].map((strength) => ({ ...you, strength })),
  'lines-edited': [{}, { vote: 'true' }, { vote: 'true', majority: 'n' }].map((edits) => ({
    ...you,
    edits,
  })),
  deviated: ([null, 'log-forgotten'] as const).map((bug) => ({
    node: 'S2',
    bug,
    actual: { does: 'delete', from: 1, to: 2 },
    correct: { does: 'keep-entries' },
    isRepeat: false,
  })),
  'mistake-set': [
    { ...you, mistake: null, node: null },
    { ...you, mistake: 'one-timer', node: 'S2' },
  ],
  panicked: [{ node: 'S2', message: 'no position 4 in a sequence of 3' }],
  'message-held': [request, reply],
  'message-lost': [
    { ...request, loss: 'chance' },
    { ...reply, loss: 'cut' },
    { ...request, loss: 'dropped' },
  ],
  'call-refused': [request],
  'call-failed': [
    { ...request, failure: 'timed-out' },
    { ...request, failure: 'connection-reset' },
  ],
  'client-asked': [call],
  'client-forwarded': [{ ...call, leader: 'S1' }],
  'client-answered': [
    { ...call, answer: { index: 5, term: 3, result: '5' } },
    { ...call, answer: { index: 5, term: 3, result: null } },
    { ...call, answer: { failure: 'timed-out' } },
    { ...call, answer: { failure: 'connection-reset' } },
    { ...call, answer: { error: 'no-leader' } },
    { ...call, answer: { error: 'not-leader', leader: 'S1' } },
    { ...call, answer: { error: 'overwritten' } },
    { ...call, answer: { error: 'rejected' } },
    { ...call, answer: { error: 'unreachable' } },
    { ...call, answer: { error: 'transferring', leader: 'S3' } },
    { ...call, answer: { error: 'outcome-unknown' } },
  ],
  'pre-vote-started': [
    { rule: 'pre-vote', node: 'S1', term: 4, currentTerm: 3, waited: 180, asked: 2 },
    { rule: 'pre-vote', node: 'S1', term: 4, currentTerm: 3, waited: 0, asked: 2 },
  ],
  'pre-vote-granted': [
    { rule: 'pre-vote', ...vote },
    { rule: 'pre-vote', ...vote, despite: 'has-leader' },
  ],
  'pre-vote-refused': [
    { rule: 'pre-vote', reason: 'stale-term', ...vote, currentTerm: 4 },
    { rule: 'pre-vote', reason: 'has-leader', ...vote, leader: 'S3', ago: 40 },
    { rule: 'pre-vote', reason: 'has-leader', ...vote, leader: 'S2', ago: 0 },
    {
      rule: 'pre-vote',
      reason: 'log-behind',
      ...vote,
      lastLogIndex: 0,
      lastLogTerm: 0,
      ownLastLogIndex: 3,
      ownLastLogTerm: 2,
    },
  ],
  'pre-vote-counted': [true, false].map((granted) => ({
    rule: 'pre-vote',
    node: 'S1',
    voter: 'S2',
    granted,
    term: 3,
    votes: 2,
    needed: 2,
  })),
  'stepped-down': [
    { rule: 'check-quorum', node: 'S1', term: 3, heard: 1, clusterSize: 3, within: 300 },
  ],
  'transfer-by-hand': (['you', 'script'] as const).map((by) => ({ by, node: 'S1', to: 'S2' })),
  'transfer-started': [0, 1, 2].map((missing) => ({
    rule: 'transfer',
    node: 'S1',
    to: 'S2',
    term: 3,
    missing,
  })),
  'timeout-now-sent': [{ rule: 'transfer', node: 'S1', to: 'S2', term: 3 }],
  'timeout-now-ignored': [{ rule: 'transfer', node: 'S2', leader: 'S1', term: 3, currentTerm: 4 }],
  'transfer-given-up': [
    { rule: 'transfer', node: 'S1', to: 'S2', waited: 200 },
    { rule: 'transfer', node: 'S1', to: 'S2', waited: 20, stepsDown: true },
  ],
  'read-taken': [{ rule: 'read-index', node: 'S1', command: 'GET x', readIndex: 4, asked: 2 }],
  'read-waits': [{ rule: 'read-index', node: 'S1', command: 'GET x', term: 3 }],
  'read-confirmed': [
    { rule: 'read-index', node: 'S1', command: 'GET x', readIndex: 4, heard: 2, clusterSize: 3 },
  ],
  'read-by-lease': [
    { rule: 'lease-reads', node: 'S1', command: 'GET x', readIndex: 4, left: 80.5 },
  ],
  'read-locally': [{ rule: 'read-index', node: 'S1', command: 'GET x', lastApplied: 4 }],
  'compact-by-hand': [{ ...you, node: 'S2', index: 5 }],
  'snapshot-taken': [{ ...snapshot, lastIncludedTerm: 2, entries: 5 }],
  'snapshot-sent': [{ ...snapshot, lastIncludedTerm: 2, follower: 'S3', nextIndex: 1 }],
  'snapshot-refused': [{ ...offered, currentTerm: 4 }],
  'snapshot-ignored': [{ ...offered, commitIndex: 6 }],
  'snapshot-installed': [0, 2].map((kept) => ({
    ...offered,
    lastIncludedTerm: 2,
    kept,
    discarded: 5,
  })),
  'snapshot-acknowledged': [
    { rule: 'snapshots', node: 'S1', follower: 'S2', matchIndex: 5, before: 0 },
  ],
  'client-registered': [numbered],
  'duplicate-skipped': [2, null].map((first) => ({ ...numbered, command: 'ADD x 1', first })),
  'reconfigure-by-hand': [{ ...you, node: 'S1', voters: ['S1'], learners: [] }],
  configured: [[['S1']], [['S2']], [['S1'], ['S2']], [[]]].map((voters) => ({
    rule: 'members',
    node: 'S1',
    how: 'appended',
    index: 2,
    configuration: { voters, learners: ['S4'] },
    before: { voters: [['S1']], learners: [] },
  })),
  'configuration-refused': [{ rule: 'members', node: 'S1', reason: 'under-way' }],
  'catch-up-started': [learning],
  'caught-up': [{ ...learning, rounds: 1 }],
  'catch-up-failed': [
    { ...learning, rounds: 10, reason: 'too-slow' },
    { ...learning, rounds: 1, reason: 'stepped-down' },
  ],
  'node-seen': (['first', 'again', 'restarted'] as const).map((variant) => ({
    node: 'S2',
    term: 3,
    leads: false,
    entries: variant === 'again' ? 2 : 0,
    how: variant,
  })),
  logged: [{ node: 'S2', peer: 'S1', act: 'rejects', term: 3 }],
  'node-out-of-reach': [{ node: 'S2' }],
  'fault-used': [null, 'S3'].map((peer) => ({ node: 'S2', fault: 'cut', peer })),
  'command-refused': (Object.keys(REFUSALS) as CommandRefusalReason[]).map((reason) => ({
    reason,
    node: 'S2',
  })),
};

const facts = Object.entries(FACTS).flatMap(([kind, examples]) =>
  examples.map((fact) => ({ kind, ...fact }) as Fact),
);

/** A run without bugs or edits, in which every reason may apply. */
const MOMENT = createFirstMoment({ seed: 1 });

function headlinesIn(language: Language): readonly string[] {
  return facts.map((fact) => {
    const { title, why } = formatFactHeadline(languages[language].facts, fact, MOMENT);
    return `${fact.kind}: ${title}${why === undefined ? '' : ` — ${why}`}`;
  });
}

describe('The headline of every kind of fact', () => {
  it('ends its title and its reason with a full stop in English', () => {
    for (const fact of facts) {
      const { title, why = '.' } = formatFactHeadline(languages.en.facts, fact, MOMENT);
      expect(title).toMatch(/^\S.*[^.]\.$/);
      expect(why).toMatch(/[^\s]?\.$/);
    }
  });

  it('ends its reason but not its title with a full stop in Chinese', () => {
    for (const fact of facts) {
      const { title, why = '。' } = formatFactHeadline(languages.zh.facts, fact, MOMENT);
      expect(title).toMatch(/^\S.*[^。\s]$/);
      expect(why).toMatch(/。$/);
    }
  });

  it('contains no raw value such as undefined or NaN', () => {
    const headlines = [...headlinesIn('en'), ...headlinesIn('zh')];
    expect(headlines.filter((text) => /undefined|NaN|null|\[object|true|false/.test(text))).toEqual(
      [],
    );
  });

  it('names every node that the fact involves', () => {
    const names = ['node', 'candidate', 'follower', 'voter', 'votedFor'] as const;
    const unnamed = facts.filter((fact) => {
      // Rejected commands and clients' replies may name no node.
      if (fact.kind === 'command-refused' || fact.kind === 'client-answered') return false;
      return Object.values(languages).some((words) => {
        const { title, why = '' } = formatFactHeadline(words.facts, fact, MOMENT);
        const ids = names.map((name) => (fact as Record<string, unknown>)[name]);
        return ids.some((id) => typeof id === 'string' && !`${title} ${why}`.includes(id));
      });
    });
    expect(unnamed).toEqual([]);
  });
});

it('No two failures of a call are given the same reason', () => {
  const failures = ['connection-refused', 'connection-reset', 'timed-out', 'bad-answer'] as const;
  const reasons = failures.map(
    (failure) =>
      formatFactHeadline(languages.en.facts, { kind: 'call-failed', ...request, failure }, MOMENT)
        .why,
  );
  expect(new Set(reasons).size).toBe(failures.length);
});
