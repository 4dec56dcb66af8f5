import type { Moment } from '../../../core/history/moment.js';
import type { RaftNode } from '../../../core/raft/node.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { shortenCommand } from '../../ui/shorten-command.js';
import { textWidth } from '../../ui/text-width.js';

/** The room for a write in a server's disc, as a multiple of the font size. */
const MAX_WIDTH = 4.8;

const fitsInDisc = (text: string): boolean => textWidth(text, 1, 'mono') <= MAX_WIDTH;

/**
 * The last write in a server's log, for lessons that have not introduced logs yet. At a leader, it ends with a
 * question mark until it is committed. A follower has no such mark, because it does not wait for anything.
 */
export function latestWriteLabel(
  { log, commitIndex, leadership }: RaftNode,
  { safety }: Moment,
): string {
  const offset = [...log].findLastIndex(
    ({ command }) => command !== '' && !command.startsWith('GET'),
  );
  if (offset < 0) return '';
  const index = log.start + offset + 1;
  const { command, term } = log.at(index);
  const { applied } = safety;
  const isConfirmed =
    index <= commitIndex || (index <= applied.length && applied.at(index).entry.term === term);
  return `${shortenCommand(shortCommand(command), fitsInDisc)}${isConfirmed || leadership === null ? '' : '?'}`;
}
