import { describe, expect, it } from 'vitest';
import type { AppendEntries } from '../../../src/core/raft/messages.js';
import {
  DEFAULT_DIALECT,
  entryFormatsFromSample,
  learnDialect,
  parseBody,
  readAppendEntries,
  readAppendReply,
  readRequestVote,
  readVoteReply,
  TEXT_COMMAND_ENTRY_FORMAT,
  writeAppendEntries,
  writeRequestVote,
} from '../../../src/node/dialect/dialect.js';
import { inferExtraReplyFields } from '../../../src/node/check/reply-extras.js';

const ADDRESSES = ['127.0.0.1:21000', '127.0.0.1:40001', '127.0.0.1:40002'] as const;
const learn = (request: object) => learnDialect({ ...request }, ADDRESSES[0]);
const EMPTY_LOG_VOTE = { term: 1, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };

const append = (term: number, prevLogIndex: number, count: number): AppendEntries => ({
  term,
  leaderId: 'S3',
  prevLogIndex,
  prevLogTerm: prevLogIndex === 0 ? 0 : 1,
  entries: Array.from({ length: count }, () => ({ term, command: 'a' })),
  leaderCommit: 0,
});

describe('a dialect', () => {
  it.each([
    { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 },
    { Term: 1, CandidateId: 0, LastLogIndex: -1, LastLogTerm: -1 },
    { Term: 1, CandidateID: '0', LastLogIndex: 0, LastLogTerm: 0 },
    { term: 1, candidate_id: 'n0', last_log_index: -1, last_log_term: 0 },
    { term: 1, 'candidate-id': 0, 'last-log-index': 0, 'last-log-term': 0 },
    { term: 1, candidateid: 0, lastlogindex: 0, lastlogterm: 0 },
  ])('reads %j as a vote request with an empty log, and writes it back', (request) => {
    const dialect = learn(request);
    expect(readRequestVote(request, 'S1', dialect)).toEqual(EMPTY_LOG_VOTE);
    expect(writeRequestVote(EMPTY_LOG_VOTE, dialect, ADDRESSES)).toEqual(request);
  });

  it.each([
    [0, 2],
    [1, 3],
    ['0', '2'],
    ['node-0', 'node-2'],
    ['S1', 'S3'],
    ['node00', 'node02'],
    ['node01', 'node03'],
    [101, 103],
    [21_000, 40_002],
    ['localhost:21000', 'localhost:40002'],
    ['http://127.0.0.1:21000', 'http://127.0.0.1:40002'],
  ])('calls the first server %j and the third %j', (own, third) => {
    const dialect = learn({ ...EMPTY_LOG_VOTE, candidateId: own });
    expect(
      writeAppendEntries(append(1, 0, 0), dialect, ADDRESSES, TEXT_COMMAND_ENTRY_FORMAT)[
        'leaderId'
      ],
    ).toBe(third);
  });

  it('shifts every index of AppendEntries for a log that starts at 0', () => {
    const dialect = learn({ term: 1, candidate_id: 0, last_log_index: -1, last_log_term: -1 });
    const body = writeAppendEntries(append(2, 0, 1), dialect, ADDRESSES, TEXT_COMMAND_ENTRY_FORMAT);
    expect(body).toEqual({
      term: 2,
      leader_id: 2,
      prev_log_index: -1,
      prev_log_term: -1,
      entries: [{ term: 2, command: 'a', index: 0 }],
      leader_commit: -1,
    });
    expect(readAppendEntries(body, 'S3', dialect)).toEqual(append(2, 0, 1));
  });

  it('numbers the copies of a sample entry', () => {
    const own = { Term: 9, LogIndex: 1, Data: 'eA==' };
    const [format = TEXT_COMMAND_ENTRY_FORMAT] = entryFormatsFromSample(own, own);
    expect(
      writeAppendEntries(append(2, 4, 2), DEFAULT_DIALECT, ADDRESSES, format)['entries'],
    ).toEqual([
      { term: 2, LogIndex: 5, Data: 'eA==' },
      { term: 2, LogIndex: 6, Data: 'eA==' },
    ]);
  });

  it('reads null and omitted fields as zeros, as Go writes them', () => {
    const heartbeat = readAppendEntries({ Term: 2, Entries: null }, 'S3', DEFAULT_DIALECT);
    expect(heartbeat).toEqual(append(2, 0, 0));
    expect(readAppendReply({ term: 2 })).toEqual({ term: 2, success: false });
  });

  it.each([
    ['{"term":1,"granted":true}', 'has no field "voteGranted"'],
    ['{}', 'has no field "term"'],
    ['{"term":"1","voteGranted":true}', '"term" that is not a whole number'],
    ['{"term":1,"voteGranted":"false"}', '"voteGranted" that is not true or false'],
    ['[1,true]', 'is not a JSON object'],
    ["{'term': 1}", 'is not JSON'],
  ])('does not interpret %s as a rejection', (text, problem) => {
    expect(() => readVoteReply(parseBody(text))).toThrow(problem);
  });
});

describe('extra fields of replies', () => {
  it('follow the request, name the sender, or stay constant, as in the samples', () => {
    const fixed = { Success: true, From: 0, XTerm: -1, XLen: 0, Why: 'ok' };
    const extras = inferExtraReplyFields(
      { request: append(10, 0, 2), reply: { ...fixed, Term: 10, Next: 3, Count: 2, Asked: 10 } },
      { request: append(20, 2, 5), reply: { ...fixed, Term: 20, Next: 8, Count: 5, Asked: 20 } },
      0,
    );
    expect(extras(append(7, 30, 1), 2)).toEqual({
      From: 2,
      XTerm: -1,
      XLen: 0,
      Why: 'ok',
      Next: 32,
      Count: 1,
      Asked: 7,
    });
  });
});

it.each([
  [{ data: 'SET x = 1' }, 'SET x = 1'],
  [{ Index: 1, Type: 'normal', Data: btoa('SET x = 1') }, 'SET x = 1'],
  [{ anything: { text: 'SET x = 1' } }, 'SET x = 1'],
  [{ op: 'put', body: 'SET x = 1' }, 'SET x = 1'],
  [{ cmd: 'hello' }, 'hello'],
  [{ payload: { n: 1 } }, '{"n":1}'],
  [{ data: 'SET y = 2', command: 'SET x = 1' }, 'SET x = 1'],
  [{ index: 1, committed: true, data: null }, ''],
])('An entry with %j has the command "%s"', (fields, command) => {
  const body = { ...append(1, 0, 0), entries: [{ term: 1, ...fields }] };
  expect(readAppendEntries(body, 'S1', DEFAULT_DIALECT).entries).toEqual([{ term: 1, command }]);
});
