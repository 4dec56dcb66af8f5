import {
  isUnnamedEntry,
  shownEntryOf,
  type InitialDisks,
} from '../../../core/history/placeholder-command.js';
import { isSameEntry, type Entry } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';

/** What an entry's cell says. */
export interface CellLabel {
  /** The command. It is empty for an entry that was specified only by its term. */
  readonly text: string;
  readonly term: number;
}

export function cellLabelOf(entry: Entry, index: number, disks: InitialDisks): CellLabel {
  const isUnnamed = isUnnamedEntry(shownEntryOf(entry, index, disks), index);
  return { text: isUnnamed ? '' : shortCommand(entry.command), term: entry.term };
}

export const distinctLabels = (labels: readonly CellLabel[]): readonly CellLabel[] =>
  labels.filter(
    (one) => one === labels.find(({ text, term }) => text === one.text && term === one.term),
  );

/** Returns a label for each different entry that the servers have at an index. */
export function cellLabelsAt(
  servers: readonly RaftServer[],
  index: number,
  labelOf = ({ node }: RaftServer): CellLabel => cellLabelOf(node.log.at(index), index, []),
): readonly CellLabel[] {
  const holders = servers.filter(({ node }) => node.log.has(index));
  const entries = holders.map(({ node }) => node.log.at(index));
  return holders
    .filter((_, i) => entries.findIndex((entry) => isSameEntry(entry, entries[i]!)) === i)
    .map((server) => labelOf(server));
}
