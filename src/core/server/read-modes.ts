import { applyKvCommand, type KvState } from '../kv/machine.js';
import { parseKvCommand } from '../kv/command.js';
import type { ReadConfirmationMethod } from '../raft/messages.js';
import type { RaftNode } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';

/**
 * The ways to serve a GET: through the log (`log`), after the leader confirms its leadership (`index`), under the
 * leader's lease (`lease`), or from any node's possibly stale state (`local`).
 */
export const READ_MODES = ['log', 'index', 'lease', 'local'] as const;

export type ReadMode = (typeof READ_MODES)[number];

/** Returns the requested mode for a GET, or else the fastest that the cluster supports. Writes always use the log. */
export function chooseReadMode(
  command: string,
  requested: ReadMode | undefined,
  rules: Rules,
): ReadMode {
  const mode = requested ?? fastestReadMode(rules) ?? 'log';
  return mode !== 'log' && isRead(command) ? mode : 'log';
}

function fastestReadMode(rules: Rules): ReadConfirmationMethod | null {
  if (rules.readsByLease()) return 'lease';
  return rules.readsByIndex() ? 'index' : null;
}

export function supportsReadMode(mode: ReadMode, rules: Rules): boolean {
  if (mode === 'index') return rules.readsByIndex();
  return mode === 'lease' ? rules.readsByLease() : true;
}

export function isRead(command: string): boolean {
  const parsed = parseKvCommand(command);
  return parsed.ok && parsed.command.do === 'GET';
}

/** The reply to a read: everything up to `index` has been applied. */
export function buildReadReply(
  { currentTerm: term }: RaftNode,
  machine: KvState,
  command: string,
  index: number,
) {
  return { index, term, result: applyKvCommand(machine, command).result };
}
