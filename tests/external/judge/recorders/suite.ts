/* Four tests of a correct server, with restarts and late replies. The arguments can be `parallel` and `forgetful`. */
import { argv } from 'node:process';
import { setImmediate as letOthersRun } from 'node:timers/promises';
import type { Raft } from './raft.js';
import { record, recordNewCluster } from './recorder.js';

function start(id: number, disk?: Raft): Raft {
  const raft: Raft = {
    id,
    role: 'follower',
    currentTerm: disk?.currentTerm ?? 0,
    votedFor: argv.includes('forgetful') ? null : (disk?.votedFor ?? null),
    log: [...(disk?.log ?? [])],
    commitIndex: 0,
    nextIndex: new Map(),
    matchIndex: new Map(),
  };
  record(raft, 'start');
  return raft;
}

function timeOut(raft: Raft): void {
  Object.assign(raft, { role: 'candidate', currentTerm: raft.currentTerm + 1, votedFor: raft.id });
  record(raft, 'timeout');
}

/** Lets the voter handle the request, and returns a function that delivers the reply. */
function askForVote(raft: Raft, voter: Raft): () => void {
  const { currentTerm: term, id: candidateId, log } = raft;
  const req = { term, candidateId, lastLogIndex: log.length, lastLogTerm: log.at(-1)?.term ?? 0 };
  const res = { term, voteGranted: true };
  Object.assign(voter, { currentTerm: term, votedFor: raft.id });
  record(voter, 'request', raft.id, req, res);
  return () => {
    raft.role = 'leader';
    record(raft, 'reply', voter.id, req, res);
  };
}

function replicate(raft: Raft, follower: Raft): () => void {
  const { id: leaderId, log: entries, commitIndex: leaderCommit } = raft;
  const req = { term: 1, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit };
  const res = { term: 1, success: true };
  Object.assign(follower, { log: [...entries], commitIndex: leaderCommit });
  record(follower, 'request', raft.id, req, res);
  return () => {
    raft.commitIndex = 1;
    record(raft, 'reply', follower.id, req, res);
  };
}

/** Resolves with the replies that are still under way when the test ends. */
async function test(n: number, earlierReplies: (() => void)[]): Promise<(() => void)[]> {
  recordNewCluster();
  await letOthersRun();
  const [a, b, c] = [0, 1, 2].map((i) => start((n + i) % 3)) as [Raft, Raft, Raft];
  await letOthersRun();
  for (const deliver of earlierReplies) deliver();
  timeOut(a);
  askForVote(a, b)();
  const lateVote = askForVote(a, c);
  a.log.push({ term: 1, command: `x=${n}` });
  record(a, 'command', undefined, `x=${n}`);
  replicate(a, b)();
  const lateAcknowledgement = replicate(a, c);
  await letOthersRun();
  const [newA, newB] = [start(a.id, a), start(b.id, b)];
  lateAcknowledgement();
  timeOut(newB);
  const lateWin = askForVote(newB, newA);
  for (const raft of [newA, newB, c]) record(raft, 'stop');
  return [lateVote, lateWin];
}

const tests = [0, 1, 2, 3];
if (argv.includes('parallel')) {
  const replies = await Promise.all(tests.map((n) => test(n, [])));
  for (const deliver of replies.flat()) deliver();
} else {
  let replies: (() => void)[] = [];
  for (const n of tests) replies = await test(n, replies);
}
