import { describe, expect, it } from 'vitest';
import { judgeTexts } from '../../support/traces.js';

/** The findings for these lines, with their severities. */
const findingsOf = (...lines: readonly object[]) =>
  judgeTexts(lines.map((line) => JSON.stringify(line)).join('\n')).findings.map(
    ({ divergence, weight, step }) => `${step.place.line} ${divergence.kind} ${weight}`,
  );

const followerState = { role: 'follower', currentTerm: 2, votedFor: -1, commitIndex: 0 };
const log = [
  [1, 'a'],
  [1, 'b'],
  [2, 'x'],
];
const start = (node: number, state: object = {}) => ({
  node,
  ev: 'start',
  state: { ...followerState, log, ...state },
});

const append = (changes: object = {}) => ({
  Term: 3,
  LeaderId: 1,
  PrevLogIndex: 2,
  PrevLogTerm: 1,
  Entries: [],
  LeaderCommit: 0,
  ...changes,
});
const vote = { Term: 3, CandidateId: 2, LastLogIndex: 3, LastLogTerm: 2 };
const sends = (req: object, state?: object) => ({ node: 1, ev: 'send', peer: 2, req, state });
const receivesReply = (req: object, res: object, state?: object) => ({
  node: 1,
  ev: 'reply',
  peer: 2,
  req,
  res,
  state,
});

describe('a sent request', () => {
  const steppedDown = [
    start(1, { role: 'leader', votedFor: 1 }),
    receivesReply(
      append({ Term: 2 }),
      { Term: 3, Success: false },
      { role: 'follower', currentTerm: 3 },
    ),
  ];

  it('is reported if it is an AppendEntries from a server that does not lead its term', () => {
    expect(findingsOf(...steppedDown, sends(append()))).toEqual(['3 office-misstated promise']);
    // An earlier request may be written down late.
    expect(findingsOf(...steppedDown, sends(append({ Term: 2 })))).toEqual([]);
  });

  it('is reported if it is a RequestVote from a server that is not a candidate', () => {
    const candidateState = { role: 'candidate', currentTerm: 3, votedFor: 1 };
    const request = { ...vote, CandidateId: 1 };
    const timeout = { node: 1, ev: 'timeout', state: candidateState };
    expect(findingsOf(start(1), timeout, sends(request))).toEqual([]);
    const votes = {
      node: 3,
      ev: 'request',
      peer: 1,
      req: request,
      res: { Term: 3, VoteGranted: true },
    };
    const voted = { ...votes, state: { currentTerm: 3, votedFor: 1 } };
    const also = { node: 3, ev: 'send', peer: 2, req: { ...request, CandidateId: 3 } };
    const all = [start(1), start(3), timeout, voted, also];
    expect(findingsOf(...all)).toEqual(['5 office-misstated promise']);
  });

  const leaderState = { role: 'leader', currentTerm: 3, votedFor: 1, nextIndex: { 2: 3 } };
  const heard = receivesReply(append(), { Term: 3, Success: true });
  const sent = (...all: readonly object[]) =>
    findingsOf(start(1, leaderState), heard, ...all.map((req) => sends(req)));
  const correct = append({ Entries: [[2, 'x']] });

  it('is reported if its entries differ from the sender’s log', () => {
    expect(sent(correct)).toEqual([]);
    expect(sent(append({ Entries: [[2, 'y']] }))).toEqual(['3 entries-misstated promise']);
  });

  it('is reported if it starts after nextIndex three times in a row', () => {
    // nextIndex may have been lowered since it was looked up, but not every time.
    const late = append({ PrevLogIndex: 3, PrevLogTerm: 2 });
    expect(sent(late, late, correct, late)).toEqual([]);
    const skipped = [3, 4, 5].map((line) => `${line} entries-skipped time`);
    expect(sent(late, late, late)).toEqual(skipped);
  });
});

const handlesRequest = (req: object, res: object, state?: object) => ({
  node: 1,
  ev: 'request',
  peer: 2,
  req,
  res,
  state,
});

describe('a handled request', () => {
  it('is reported if the server deletes entries that do not conflict with the leader’s', () => {
    const request = append({ LeaderId: 2, Entries: [[3, 'd']] });
    const rejects = (kept: number) =>
      handlesRequest(
        request,
        { Term: 3, Success: false },
        { currentTerm: 3, log: log.slice(0, kept) },
      );
    expect(findingsOf(start(1), rejects(2))).toEqual([]);
    expect(findingsOf(start(1), rejects(1))).toEqual(['2 entries-lost promise']);
  });

  it('is reported if the server denies its chosen candidate a repeated vote while there is no leader', () => {
    const state = { currentTerm: 3, votedFor: 2 };
    const voted = handlesRequest(vote, { Term: 3, VoteGranted: true }, state);
    const rejects = handlesRequest(vote, { Term: 3, VoteGranted: false });
    expect(findingsOf(start(1), voted, voted)).toEqual([]);
    expect(findingsOf(start(1), voted, rejects)).toEqual(['3 vote-withheld time']);
    // The field is not needed once there is a leader.
    const led = handlesRequest(append({ LeaderId: 2 }), { Term: 3, Success: true });
    expect(findingsOf(start(1), voted, led, rejects)).toEqual([]);
  });
});

it('a leader is reported if a late reply lowers matchIndex', () => {
  const leaderState = { role: 'leader', currentTerm: 3, votedFor: 1, matchIndex: { 2: 3 } };
  const late = (matchIndex: object) =>
    findingsOf(
      start(1, leaderState),
      receivesReply(append(), { Term: 3, Success: true }, { matchIndex }),
    );
  expect(late({ 2: 3 })).toEqual([]);
  expect(late({ 2: 2 })).toEqual(['2 match-lowered time']);
});

describe('a suspicious step', () => {
  const req = append({ LeaderId: 2, Term: 2 });
  const state = { log: log.slice(0, 1) };
  const loses = { node: 1, ev: 'request', peer: 2, req, res: { Term: 2, Success: true }, state };
  const lines = [start(1), loses].map((line) => JSON.stringify(line));

  it('is not reported when an unreadable line precedes it', () => {
    expect(judgeTexts(lines.join('\n')).findings).toHaveLength(1);
    const cut = '{"node":1,"ev":"request","peer":2,"req":{"Term"';
    expect(judgeTexts([lines[0], cut, lines[1]].join('\n')).findings).toEqual([]);
  });

  it('is not reported when it depends on state from before the trace begins', () => {
    const begins = JSON.stringify({ node: 1, ev: 'other', state: { role: 'follower' } });
    expect(judgeTexts([begins, lines[1]].join('\n')).findings).toEqual([]);
  });
});
