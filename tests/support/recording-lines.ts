/* The lines of short recordings in Raftarium's own format. */

export const blank = { role: 'follower', currentTerm: 0, votedFor: -1, log: [], commitIndex: 0 };
export const start = (...nodes: number[]): readonly object[] =>
  nodes.map((node) => ({ node, ev: 'start', state: blank }));
export const idle = (...nodes: number[]): readonly object[] =>
  nodes.map((node) => ({ node, ev: 'other' }));
export const stop = (...nodes: number[]): readonly object[] =>
  nodes.map((node) => ({ node, ev: 'stop' }));

export const vote = (node: number, peer: number, term: number, lastLog = 0): object => ({
  node,
  ev: 'request',
  peer,
  req: { term, candidateId: peer, lastLogIndex: lastLog, lastLogTerm: lastLog },
  res: { term, voteGranted: true },
  state: { role: 'follower', currentTerm: term, votedFor: peer },
});

/** `leader` wins term 1 with the vote of `voter`, and the two commit a command at index 1. */
export function electAndCommit(leader: number, voter: number, command: string): readonly object[] {
  const log = [[1, command]];
  const req = {
    term: 1,
    leaderId: leader,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: log,
    leaderCommit: 0,
  };
  const res = { term: 1, success: true };
  return [
    { node: leader, ev: 'timeout', state: { role: 'candidate', currentTerm: 1, votedFor: leader } },
    vote(voter, leader, 1),
    {
      ...vote(voter, leader, 1),
      node: leader,
      ev: 'reply',
      peer: voter,
      state: { role: 'leader' },
    },
    { node: leader, ev: 'command', req: command, state: { log } },
    { node: voter, ev: 'request', peer: leader, req, res, state: { log } },
    { node: leader, ev: 'reply', peer: voter, req, res, state: { commitIndex: 1 } },
  ];
}

export const withFields = (fields: object, lines: readonly object[]): readonly object[] =>
  lines.map((line) => ({ ...line, ...fields }));

export const toRecording = (...lines: readonly (object | string)[]): string =>
  lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n');

/** Nine lines, in which three servers start, and S1 and S2 commit an entry. */
export const FIRST_TEST: readonly object[] = [...start(1, 2, 3), ...electAndCommit(1, 2, 'x=1')];

/** Nine lines, in which S2 and S3 commit another entry at the same index. */
export const SECOND_TEST: readonly object[] = [...start(1, 2, 3), ...electAndCommit(2, 3, 'x=2')];
