/* Finds the wins in a shortened log, where "entering leader state" does not follow "election won". */
import type { NodeId } from '../../../core/raft/node.js';
import { termOf, type LogMessage } from './hashicorp-lines.js';

/** A server's latest line about its role, and the latest term that such a line gave. */
interface RoleLine {
  readonly kind: LogMessage['kind'];
  readonly position: number;
  readonly term: number;
}

/**
 * Returns the positions of the wins that no other line reports. A win names no server, so it is `unclear` unless its
 * supposed author is a candidate that has not passed that term.
 */
export function findLoneWins(
  messages: readonly LogMessage[],
  authors: readonly (NodeId | undefined)[],
): ReadonlyMap<number, 'clear' | 'unclear'> {
  const wins = new Map<number, 'clear' | 'unclear'>();
  const latest = new Map<NodeId, RoleLine>();
  for (const [position, message] of messages.entries()) {
    const { kind } = message;
    const node = authors[position];
    if (node === undefined || !['follower', 'candidate', 'won', 'leader'].includes(kind)) continue;
    const before = latest.get(node);
    const term = termOf(message) ?? before?.term ?? 0;
    if (kind === 'leader' && before?.kind === 'won') wins.delete(before.position);
    if (kind === 'won') {
      const isRepeated =
        (before?.kind === 'leader' || before?.kind === 'won') && term === before.term;
      if (isRepeated) continue;
      const fits = before?.kind === 'candidate' && term >= before.term;
      wins.set(position, fits ? 'clear' : 'unclear');
    }
    latest.set(node, { kind, position, term });
  }
  return wins;
}
