import { expect, it } from 'vitest';
import { COMMAND_ENCODINGS, decodeCommand } from '../../../src/node/dialect/commands.js';
import { guessAppendRoutes, kindOfRequest } from '../../../src/node/dialect/routes.js';

it.each([
  ['/', '{"Term":1,"CandidateID":"a"}', 'vote'],
  ['/', '{"term":1,"prev_log_index":0}', 'append'],
  ['/raft/vote', '{"term":1}', 'vote'],
  ['/named', '{"term":1}', 'append'],
  ['/heartbeat', '{"term":1,"leaderId":0}', 'append'],
  ['/request_vote', 'term=1', 'vote'],
  ['/request_vote', '{"term":0,"candidateId":0}', 'vote'],
  ['/request_vote', '{"term":1,"candidateId":0,"preVote":false}', 'vote'],
  ['/request_vote', '{"term":1,"candidateId":0,"pre_vote":true}', 'pre-vote'],
  ['/pre-vote', '{"term":1,"candidateId":0}', 'pre-vote'],
  ['/request_vote', '{"term":-1}', 'ping'],
  ['/request_vote', '{"term":0,"candidateId":""}', 'ping'],
  ['/health', '', 'ping'],
  ['/vote-response', '{"term":1,"voteGranted":true}', 'unknown'],
  ['/install_snapshot', '{"term":1,"leaderId":0,"lastIncludedIndex":4}', 'unknown'],
  ['/submit', '{"command":"SET x = 1"}', 'unknown'],
])('classifies POST %s %s as: %s', (route, text, kind) => {
  expect(kindOfRequest('POST', route, text, { append: '/named' })).toBe(kind);
});

it.each([
  ['/request_vote', '/append_entries'],
  ['/raft/request-vote', '/raft/append-entries'],
  ['/raft/requestvote', '/raft/appendentries'],
  ['/rpc/RequestVote', '/rpc/AppendEntries'],
])('given the route %s, tries %s first', (vote, append) => {
  expect(guessAppendRoutes(vote)[0]).toBe(append);
});

it("finds a client's command in every encoding, and leaves other commands as they are", () => {
  for (const encode of COMMAND_ENCODINGS) {
    expect(decodeCommand(encode('SET x = 1'))).toBe('SET x = 1');
    expect(decodeCommand(encode('{"command":"SET x = 1"}'))).toBe('SET x = 1');
  }
  expect(['noop', { key: 'x' }].map(decodeCommand)).toEqual(['noop', '{"key":"x"}']);
});
