import type { Raft } from './raft.js';
import { record } from './recorder.js';

const TEXT = '"\\ \n\t\0\u001B[31m é 服 \u2028 \' {a: 1}, (b)';

const log: unknown[] = [];
const raft = { id: 1, role: 'follower', currentTerm: 1, votedFor: null, log, commitIndex: 0 };
record(raft as unknown as Raft, 'start');
const commands = [TEXT, { key: TEXT, value: 1n }, new Set([1, 2]), new Map([['a', 1]])] as const;
for (const command of commands) {
  log.push({ term: 1, command });
  const leader = { ...raft, role: 'leader', votedFor: 1 };
  record(leader as unknown as Raft, 'command', undefined, command);
}
