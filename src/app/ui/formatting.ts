import type { Words } from '../../i18n/en/words.js';
import { isFieldKnown, roleOrStatusOf, type RaftServer } from '../../core/server/raft-server.js';

const TERM_COLOR_COUNT = 8;
const TERM_BANDS = [['bottom'], ['top'], ['top', 'bottom']] as const;

/** Returns the edges at which an entry has a band, which sets its term apart from others of the same colour. Terms 1 to 8 have none. */
export function termBands(term: number): readonly ('top' | 'bottom')[] {
  const cycle = Math.floor((term - 1) / TERM_COLOR_COUNT);
  return TERM_BANDS[(cycle - 1) % TERM_BANDS.length] ?? [];
}

/** Returns the CSS class for a term's hue. Terms cycle through eight hues, and term 0 is grey. */
export function termHueClass(term: number): string {
  return `t${term === 0 ? 0 : ((term - 1) % TERM_COLOR_COUNT) + 1}`;
}

/** Returns the CSS classes for a term's hue and bands. Only log entries display the bands. */
export function termColorClass(term: number): string {
  const color = termHueClass(term);
  const bands = termBands(term);
  return bands.length > 0 ? `${color} banded bands-${bands.join('-')}` : color;
}

/** A node as text: its name, role and term, and optional details such as the remaining time. */
export function nodeAriaLabel(
  server: RaftServer,
  words: Words,
  details = '',
  role = roleNameOf(server, words),
): string {
  const term = isFieldKnown(server, 'currentTerm') ? server.node.currentTerm : null;
  const suffix = server.status === 'paused' ? words.stage.frozen : details;
  return words.stage.nodeLabel(server.id, role, term, suffix);
}

export { formatMs } from '../../i18n/format-ms.js';

/** Capitalises a name for the start of a line. Names from the paper, such as `votedFor`, stay as they are. */
export function capitalizeName(name: string): string {
  return /^[a-z]+[A-Z]/.test(name) ? name : name.charAt(0).toUpperCase() + name.slice(1);
}

/** Names a server's role or status, unless its log file does not record it. */
export const roleNameOf = (server: RaftServer, { roles, stage }: Words): string =>
  server.status !== 'down' && server.unrecorded?.includes('role')
    ? stage.unknownRole
    : roles[roleOrStatusOf(server)];
