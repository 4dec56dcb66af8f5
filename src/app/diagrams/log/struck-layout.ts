import type { Entry } from '../../../core/raft/node.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { StrikeMark } from '../../../teaching/marks/mark-types.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { indexRangeBounds, type LogColumns } from './log-columns.js';

export interface PlacedStruckEntry {
  readonly index: number;
  readonly entry: Entry;
  /** Its slot, in px. */
  readonly box: { readonly left: number; readonly width: number };
  /**
   * How it is drawn: in its slot if that is empty, or else under the new entry, as a tag before it, or as a red corner.
   */
  readonly form: 'in-slot' | 'hanging' | 'tag' | 'corner';
  readonly text: string;
  /** The part of the slot's width that the new entry gives up, in px. */
  readonly taken: number;
  /** The part of the slot's width that a hanging entry leaves to the triangle of nextIndex, in px. */
  readonly spared: number;
}

/** In em: the border and padding around the text, the gaps at a slot's sides, the narrowest cell that shows a term, and a triangle. */
const ROOM_EM = { frame: 0.4, gaps: 0.5, cell: 1.6, triangle: 0.75 } as const;

const widthEmOf = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono') + ROOM_EM.frame;

interface StruckRow {
  readonly columns: LogColumns;
  readonly isTall: boolean;
  readonly em: number;
  /** The leader's nextIndex for this server, if it is drawn. */
  readonly next?: number | undefined;
}

/** Places each deleted entry that has a column of its own. `length` is that of the server's log now. */
export function layOutStruckEntries(
  strike: StrikeMark,
  length: number,
  { columns, isTall, em, next }: StruckRow,
): readonly PlacedStruckEntry[] {
  const entries = [strike.entry, ...strike.following];
  return columns.ranges.flatMap((column): PlacedStruckEntry | [] => {
    const index = column.from;
    const entry = entries[index - strike.index];
    if (entry === undefined || column.to > index) return [];
    const box = indexRangeBounds(columns, column);
    const term = `t${entry.term}`;
    const spareEmOf = (text: string): number => box.width / em - widthEmOf(text) - ROOM_EM.gaps;
    const fitting = [`${shortCommand(entry.command)} ${term}`, term].find(
      (text) => spareEmOf(text) >= 0,
    );
    const placed = { index, entry, box, text: fitting ?? `${entry.term}`, taken: 0, spared: 0 };
    if (index > length) return { ...placed, form: 'in-slot' };
    if (isTall) {
      const sharesSlot = index === next && spareEmOf(placed.text) >= ROOM_EM.triangle;
      return { ...placed, form: 'hanging', spared: sharesSlot ? ROOM_EM.triangle * em : 0 };
    }
    const tagEm = textWidth(term, SMALL_TEXT_EM, 'bold') + ROOM_EM.frame;
    if (tagEm + ROOM_EM.cell > box.width / em) return { ...placed, form: 'corner' };
    return { ...placed, form: 'tag', text: term, taken: tagEm * em };
  });
}
