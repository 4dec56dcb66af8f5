import type { Moment } from '../../../core/history/moment.js';
import type { RaftNode } from '../../../core/raft/node.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';

/**
 * The last write in a server's log, for lessons that have not introduced logs yet. It ends with a question mark until
 * some server has committed it.
 */
export function latestWriteLabel({ log, commitIndex }: RaftNode, { safety }: Moment): string {
  const offset = [...log].findLastIndex(
    ({ command }) => command !== '' && !command.startsWith('GET'),
  );
  if (offset < 0) return '';
  const index = log.start + offset + 1;
  const { command, term } = log.at(index);
  const { applied } = safety;
  const isConfirmed =
    index <= commitIndex || (index <= applied.length && applied.at(index).entry.term === term);
  return `${shortCommand(command)}${isConfirmed ? '' : '?'}`;
}
