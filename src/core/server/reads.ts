import { applyCommand, type Machine } from '../kv/machine.js';
import { parseCommand } from '../kv/command.js';
import type { ReadBy } from '../raft/messages.js';
import type { RaftNode } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';

/**
 * Modes for a GET: through the log like any command, after the leader has confirmed that it still leads, by its lease,
 * or from the state of any node, which may be stale.
 */
export const READ_WAYS = ['log', 'index', 'lease', 'local'] as const;

export type ReadWay = (typeof READ_WAYS)[number];

/** For a GET, the mode that the client wants, or the fastest that the cluster has. Writes always use the log. */
export function wayOf(command: string, wanted: ReadWay | undefined, rules: Rules): ReadWay {
  const way = wanted ?? best(rules) ?? 'log';
  return way !== 'log' && isRead(command) ? way : 'log';
}

function best(rules: Rules): ReadBy | null {
  if (rules.readsByLease()) return 'lease';
  return rules.readsByIndex() ? 'index' : null;
}

export function hasWay(way: ReadWay, rules: Rules): boolean {
  if (way === 'index') return rules.readsByIndex();
  return way === 'lease' ? rules.readsByLease() : true;
}

function isRead(command: string): boolean {
  const parsed = parseCommand(command);
  return parsed.ok && parsed.command.do === 'GET';
}

/** The reply to a read: everything up to `index` has been applied. */
export function readFrom(
  { currentTerm: term }: RaftNode,
  machine: Machine,
  command: string,
  index: number,
) {
  return { index, term, result: applyCommand(machine, command).result };
}
