import type { Words } from '../../i18n/en/words.js';
import { wasNeverReached, roleOrStatusOf, type RaftServer } from '../../core/server/raft-server.js';

/** The class with the colours of a term: six colours in turn, and grey for term 0. */
export function termColorClass(term: number): string {
  return `t${term === 0 ? 0 : ((term - 1) % 6) + 1}`;
}

/** A node as text: its name, role and term, and optional details such as the remaining time. */
export function nodeAriaLabel(
  server: RaftServer,
  words: Words,
  details = '',
  role = words.roles[roleOrStatusOf(server)],
): string {
  const term = wasNeverReached(server) ? null : server.node.currentTerm;
  const suffix = server.status === 'paused' ? words.stage.frozen : details;
  return words.stage.nodeLabel(server.id, role, term, suffix);
}

export { formatMs } from '../../i18n/format-ms.js';

/** Capitalises a name for the start of a line. Names from the paper, such as `votedFor`, stay as they are. */
export function capitalizeName(name: string): string {
  return /^[a-z]+[A-Z]/.test(name) ? name : name.charAt(0).toUpperCase() + name.slice(1);
}
