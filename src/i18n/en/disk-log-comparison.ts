/** An entry in a member's log. */
interface Entry {
  readonly name: string;
  readonly term: number;
  readonly command: string;
}

/** The comparison of the logs in data directories. */
export interface DiskLogComparisonWords {
  readonly member: (name: string, term: number, first: number, last: number) => string;
  readonly damaged: (name: string) => string;
  readonly unreadable: (folder: string) => string;
  readonly notCompared: string;
  readonly uncompared: (name: string) => string;
  readonly alone: string;
  readonly agree: (first: number, last: number) => string;
  readonly agreeAsRead: (first: number, last: number) => string;
  readonly apart: string;
  readonly differ: (index: number, entries: readonly Entry[]) => string;
  readonly broken: string;
  readonly repairable: string;
  readonly lacks: (name: string, first: number, last: number) => string;
  readonly otherClusters: string;
}

const entries = (first: number, last: number) =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

export const enDiskLogComparison: DiskLogComparisonWords = {
  member: (name, term, first, last) =>
    `${name}: term ${term}, ${last < first ? (last === 0 ? 'no entries' : `a snapshot up to index ${last}`) : entries(first, last)}`,
  damaged: (name) =>
    `${name}’s log has a damaged or incomplete record. Nothing after that record was read.`,
  unreadable: (folder) =>
    `No log could be read in ${folder}. Check that it has one, and that you have permission to read it. If this member was started with --wal-dir, pass that folder instead.`,
  notCompared: 'Nothing was compared, because no index was found in more than one log.',
  uncompared: (name) =>
    `${name}’s log was not compared, because no other log has any of its indexes.`,
  alone: 'To compare logs, pass the other members’ data directories too.',
  agree: (first, last) =>
    `All logs agree ${first === 1 ? '' : `from index ${first} `}up to index ${last}.`,
  agreeAsRead: (first, last) =>
    `The logs that could be read agree ${first === 1 ? '' : `from index ${first} `}up to index ${last}, but the comparison is incomplete.`,
  apart: 'No difference was found, but there is no index that all the logs contain.',
  differ: (index, all) =>
    `The logs first differ at index ${index}: ${all
      .map(({ name, term, command }) => `${name} has “${command || 'no-op'}” from term ${term}`)
      .join(', ')}.`,
  broken:
    'Raft cannot repair these logs. They have two different entries at the same index, and those entries are both committed, or from the same term, or a later leader has replaced a committed one.',
  repairable:
    'This is normal after a change of leader: followers replace any entries that conflict with the leader’s.',
  lacks: (name, first, last) => `${name} lacks ${entries(first, last)}.`,
  otherClusters: 'These members belong to different clusters.',
};
