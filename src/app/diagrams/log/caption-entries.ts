/* Chooses the entries that the caption names, because their cells have no room for them. */
import { groups, sum } from 'd3';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { Words } from '../../../i18n/en/words.js';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { cellLabelOf, type CellLabel } from './cell-labels.js';
import { layOutStruckOutEntries, type StruckRow } from './struck-layout.js';

/** Some entries in the caption, such as "S1 deleted x=2 y=2". */
export interface CaptionGroup {
  readonly heading: string;
  readonly labels: readonly CellLabel[];
  readonly isDeleted: boolean;
  /** The number of further entries, for which there is no room. */
  readonly omitted: number;
}

/** Widths in em, as in `log-annotations.css`: an entry's frame and gap, its widest text, and the gap after a group. */
const ROOM_EM = { entry: 0.75, text: 12, gap: 0.7 } as const;

/** Lists the deletions that their rows cannot show whole. Servers that deleted the same entries share a group. */
export function listDeletedEntries(
  strikes: readonly DeletionAnnotation[],
  servers: readonly RaftServer[],
  row: StruckRow,
  showsTermsAlone: boolean,
  words: Words['log'],
): readonly CaptionGroup[] {
  const deletions = servers.flatMap(({ id, node }) => {
    const strike = strikes.find((one) => one.node === id);
    if (strike === undefined) return [];
    const labels = [strike.entry, ...strike.following].map((entry, i) =>
      showsTermsAlone
        ? { text: '', term: entry.term }
        : cellLabelOf(entry, strike.index + i, row.disks),
    );
    const isWhole = layOutStruckOutEntries(strike, node.log, row).every(
      ({ index, shows }) =>
        shows === (labels[index - strike.index]?.text === '' ? 'term' : 'command'),
    );
    return isWhole ? [] : [{ id, labels }];
  });
  return groups(deletions, ({ labels }) => JSON.stringify(labels)).map(([, same]) => ({
    heading: words.deletedBy(same.map(({ id }) => id)),
    labels: (same[0]?.labels ?? []).map(({ text, term }) => ({ term, text: text || `t${term}` })),
    isDeleted: true,
    omitted: 0,
  }));
}

/** Lists the commands at some indexes. Rival entries also get their terms, by which the reader finds their cells. */
export function listCommands(
  indexes: readonly number[],
  labelsAt: (index: number) => readonly CellLabel[],
  words: Words['log'],
): readonly CaptionGroup[] {
  return indexes.flatMap((index) => {
    const all = labelsAt(index);
    const labels = all
      .filter(({ text, term }) => text !== '' && term >= 0)
      .map(({ text, term }) => ({ term, text: all.length > 1 ? `${text} t${term}` : text }));
    const heading = labels.length > 1 ? words.conflictAt(index) : words.entryAt(index);
    return labels.length === 0 ? [] : { heading, labels, isDeleted: false, omitted: 0 };
  });
}

/** Fits the groups into a line. Long groups are shortened first, and then the last groups are left out. */
export function fitCaption(
  all: readonly CaptionGroup[],
  roomEm: number,
  words: Words['log'],
): readonly CaptionGroup[] {
  const widthEmOf = ({ heading, labels, omitted }: CaptionGroup) =>
    textWidth(heading + (omitted > 0 ? ` ${words.andMore(omitted)}` : ''), SMALL_TEXT_EM) +
    sum(
      labels,
      ({ text }) => Math.min(ROOM_EM.text, textWidth(text, SMALL_TEXT_EM, 'mono')) + ROOM_EM.entry,
    );
  const longest = Math.max(0, ...all.map(({ labels }) => labels.length));
  for (let most = Math.min(longest, Math.ceil(roomEm)); most > 0; most--) {
    const shortened = all.map((group) => ({
      ...group,
      labels: group.labels.slice(0, most),
      omitted: Math.max(0, group.labels.length - most),
    }));
    const widthEm = sum(shortened, widthEmOf) + (all.length - 1) * ROOM_EM.gap;
    if (widthEm <= roomEm || (most === 1 && all.length === 1)) return shortened;
  }
  return all.length === 0 ? [] : fitCaption(all.slice(0, -1), roomEm, words);
}
