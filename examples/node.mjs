// A Raft node in one file: Figure 2 of the paper, over HTTP. It needs only Node.js.
//
//   raftarium check --submit /submit --durable -- node examples/node.mjs
//   raftarium cluster -- node examples/node.mjs
//
// Node.js runs one handler at a time, so there is no lock. But anything can change during an `await`.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';

const { RAFT_ID, RAFT_LISTEN, RAFT_PEERS, RAFT_DATA } = process.env;
const id = Number(RAFT_ID);
// RAFT_PEERS is "1=http://127.0.0.1:8001,2=http://127.0.0.1:8002".
const peers = RAFT_PEERS.split(',').map((peer) => peer.split('=')[1]);
const stateFile = join(RAFT_DATA, 'state.json');

const HEARTBEAT_MS = 50;
const MIN_ELECTION_MS = 150;
const RPC_TIMEOUT_MS = 2000;

// Persistent state. log[0] is a placeholder, so the first entry has index 1.
let { currentTerm, votedFor, log } = existsSync(stateFile)
  ? JSON.parse(readFileSync(stateFile, 'utf8'))
  : { currentTerm: 0, votedFor: null, log: [{ term: 0 }] };

// Volatile state.
let role = 'follower';
let commitIndex = 0;
let nextIndex, matchIndex; // a leader's, by peer
let timer; // a leader's heartbeat timer, or else the election timer

const lastIndex = () => log.length - 1;
const isMajority = (count) => count > (peers.length + 1) / 2;

/** Must be called before any message that depends on the change. */
function persist() {
  writeFileSync(`${stateFile}.new`, JSON.stringify({ currentTerm, votedFor, log }), {
    flush: true,
  });
  renameSync(`${stateFile}.new`, stateFile);
}

function setTimer(/** @type {() => void} */ action, ms) {
  clearTimeout(timer);
  timer = setTimeout(action, ms);
}

function resetElectionTimer() {
  setTimer(startElection, MIN_ELECTION_MS * (1 + Math.random()));
}

// All servers

function stepDownIfBehind(term) {
  if (term <= currentTerm) return;
  if (role === 'leader') resetElectionTimer();
  role = 'follower';
  currentTerm = term;
  votedFor = null;
  persist();
}

function commitUpTo(index) {
  while (commitIndex < index) console.log(`applied ${++commitIndex}: ${log[commitIndex].command}`);
}

// Receivers

function handleRequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
  stepDownIfBehind(term);
  const ownLastTerm = log[lastIndex()].term;
  const isUpToDate =
    lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex >= lastIndex());
  const canVote = votedFor === null || votedFor === candidateId;
  const voteGranted = term === currentTerm && canVote && isUpToDate;
  if (voteGranted) {
    votedFor = candidateId;
    persist();
    resetElectionTimer();
  }
  return { term: currentTerm, voteGranted };
}

function handleAppendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  stepDownIfBehind(term);
  if (term < currentTerm) return { term: currentTerm, success: false };
  role = 'follower';
  resetElectionTimer();
  if (log[prevLogIndex]?.term !== prevLogTerm) return { term: currentTerm, success: false };

  // Only a conflict deletes entries: a late request may be shorter than the log.
  const firstNew = entries.findIndex((entry, i) => log[prevLogIndex + 1 + i]?.term !== entry.term);
  if (firstNew !== -1) {
    log.length = prevLogIndex + 1 + firstNew;
    for (const { term, command } of entries.slice(firstNew)) log.push({ term, command });
    persist();
  }
  commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));
  return { term: currentTerm, success: true };
}

// Candidates

function startElection() {
  role = 'candidate';
  currentTerm++;
  votedFor = id;
  persist();
  resetElectionTimer();
  let votes = 1;
  const body = {
    term: currentTerm,
    candidateId: id,
    lastLogIndex: lastIndex(),
    lastLogTerm: log[lastIndex()].term,
  };
  peers.forEach(async (peer) => {
    const reply = await call(peer, '/request_vote', body);
    if (!reply?.voteGranted || role !== 'candidate' || currentTerm !== body.term) return;
    if (isMajority(++votes)) becomeLeader();
  });
}

// Leaders

function becomeLeader() {
  console.log(`leader of term ${currentTerm}`);
  role = 'leader';
  nextIndex = Object.fromEntries(peers.map((peer) => [peer, lastIndex() + 1]));
  matchIndex = Object.fromEntries(peers.map((peer) => [peer, 0]));
  sendHeartbeats();
}

function sendHeartbeats() {
  peers.forEach(replicateTo);
  setTimer(sendHeartbeats, HEARTBEAT_MS);
}

async function replicateTo(peer) {
  const prevLogIndex = nextIndex[peer] - 1;
  const body = {
    term: currentTerm,
    leaderId: id,
    prevLogIndex,
    prevLogTerm: log[prevLogIndex].term,
    entries: log.slice(prevLogIndex + 1),
    leaderCommit: commitIndex,
  };
  const reply = await call(peer, '/append_entries', body);
  if (reply === null || currentTerm !== body.term) return;
  if (reply.success) {
    matchIndex[peer] = Math.max(matchIndex[peer], prevLogIndex + body.entries.length);
    nextIndex[peer] = matchIndex[peer] + 1;
    advanceCommitIndex();
  } else {
    nextIndex[peer] = Math.max(matchIndex[peer] + 1, Math.min(nextIndex[peer], prevLogIndex));
  }
}

/** Counts replicas only for entries from the current term (§5.4.2). */
function advanceCommitIndex() {
  for (let index = lastIndex(); index > commitIndex && log[index].term === currentTerm; index--) {
    const replicas = 1 + peers.filter((peer) => matchIndex[peer] >= index).length;
    if (isMajority(replicas)) commitUpTo(index);
  }
}

function handleSubmit({ command }) {
  if (role !== 'leader') return { error: 'not the leader' };
  log.push({ term: currentTerm, command });
  persist();
  return { index: lastIndex() };
}

// HTTP

/** Resolves with the reply, or with null if there is none. */
async function call(peer, path, body) {
  const options = {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    signal: AbortSignal.timeout(RPC_TIMEOUT_MS),
  };
  const reply = await new Promise((resolve, reject) => {
    request(peer + path, options, resolve)
      .on('error', reject)
      .end(JSON.stringify(body));
  })
    .then((response) => json(response))
    .catch(() => null);
  if (reply?.term === undefined) return null;
  stepDownIfBehind(reply.term);
  return reply;
}

const routes = new Map([
  ['/request_vote', handleRequestVote],
  ['/append_entries', handleAppendEntries],
  ['/submit', handleSubmit],
]);

const { hostname, port } = new URL(`http://${RAFT_LISTEN}`);
createServer(async (incoming, response) => {
  // Refuse web pages, which can otherwise send a POST request to any port on this computer.
  if (incoming.headers.origin) return response.writeHead(403).end();
  const handle = routes.get(incoming.url);
  const body = await json(incoming).catch(() => null);
  if (!handle || !body) response.writeHead(handle ? 400 : 404).end();
  else response.setHeader('Content-Type', 'application/json').end(JSON.stringify(handle(body)));
}).listen(Number(port), hostname, resetElectionTimer);
