import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deleteFolderOnExit } from '../../../src/node/processes/delete-folder-on-exit.js';

export type Edit = readonly [string, string];

/** Not deleted with `onTestFinished`, which cannot tell concurrent tests apart. */
const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
deleteFolderOnExit(folder);

/**
 * No test cuts the power. Only the first timeout is short: on a busy machine, a second short one would interrupt every
 * attempt at a case that begins with the node's first election.
 */
const LESS_WAITING: readonly Edit[] = [
  ['flush: true', 'flush: false'],
  ['const MIN_ELECTION_MS = 150;', 'let resets = 0;'],
  ['MIN_ELECTION_MS', '(resets++ === 0 ? 10 : 150)'],
];

export const NO_OP: Edit = [
  "role = 'leader';",
  "role = 'leader'; log.push({ term: currentTerm }); persist();",
];

/** The source of the example node, with each text replaced by the other of its pair. */
export function editedExample(edits: readonly Edit[]): string {
  let source = readFileSync('examples/node.mjs', 'utf8');
  for (const [text, replacement] of edits) {
    if (!source.includes(text)) throw new Error(`The example does not contain "${text}".`);
    source = source.replaceAll(text, replacement);
  }
  return source;
}

/** A check starts many processes, and loading extra certificates would double the time that each needs to start. */
export const nodeCommand = (file: string): string[] => [
  'env',
  '-u',
  'NODE_EXTRA_CA_CERTS',
  process.execPath,
  file,
];

/** The command that starts an edited copy of the example node. */
export function editedExampleCommand(...edits: readonly Edit[]): string[] {
  const file = join(mkdtempSync(join(folder, 'node-')), 'node.mjs');
  writeFileSync(file, editedExample([...edits, ...LESS_WAITING]));
  return nodeCommand(file);
}

const OMIT_ZEROS = `
const snake = (name) => name.replaceAll(/[A-Z]/g, (letter) => '_' + letter.toLowerCase());
const encode = (body) => JSON.stringify(Object.fromEntries(
  Object.entries(body).filter(([, v]) => v && v.length !== 0).map(([k, v]) => [snake(k), v])));
const ZEROS = { term: 0, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0, voteGranted: false, command: '',
  prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, success: false };
const decode = (body) => Object.fromEntries(Object.entries(ZEROS).map(([k, zero]) => [k, body[snake(k)] ?? zero]));
`;

/** Edits that keep the example correct. */
export const OTHER_LANGUAGES = {
  'other routes, one for heartbeats, and commands as bytes': [
    [
      "call(peer, '/append_entries'",
      "call(peer, body.entries.length ? '/append_entries' : '/heartbeat'",
    ],
    [
      "['/submit',",
      "['/heartbeat', (body) => handleAppendEntries({ ...body, entries: [] })], ['/submit',",
    ],
    ['/request_vote', '/raft/request-vote'],
    ['/append_entries', '/raft/append-entries'],
    ['|| !body', String.raw`|| !body || body.entries?.some((e) => !/^[\w+/=]*$/.test(e.command))`],
    ['currentTerm, command }', 'currentTerm, command: btoa(command) }'],
  ],
  'names as ids, a ping, pre-vote, and commands as objects': [
    ['Number(RAFT_ID)', '`node${RAFT_ID}`'],
    [
      '  const ownLastTerm',
      "  if (typeof candidateId !== 'string') candidateId = null;\n  const ownLastTerm",
    ],
    [
      'const { hostname',
      "peers.forEach((peer) => call(peer, '/request_vote', { term: -1 }));\nconst { hostname",
    ],
    [
      'function startElection() {',
      `async function startElection() {
      resetElectionTimer();
      const [mine, term] = [timer, currentTerm + 7];
      const ask = { term, candidateId: id, lastLogIndex: 0, lastLogTerm: 0, pre_vote: true };
      const preVote = await new Promise((done) => request(peers[0] + '/request_vote', { method: 'POST' }, done)
        .on('error', () => done(null)).end(JSON.stringify(ask))).then(json).catch(() => null);
      if (!preVote?.voteGranted || timer !== mine) return;`,
    ],
    ['|| !body', "|| !body || body.entries?.some((e) => typeof e.command !== 'object')"],
    ['currentTerm, command }', 'currentTerm, command: { text: command } }'],
  ],
  'snake_case without zeros': [
    ['// All servers', OMIT_ZEROS],
    ['JSON.stringify(body)', 'encode(body)'],
    ['json(response)', 'json(response).then(decode)'],
    ['JSON.stringify(handle(body))', 'encode(handle(decode(body)))'],
  ],
} satisfies Record<string, readonly Edit[]>;
