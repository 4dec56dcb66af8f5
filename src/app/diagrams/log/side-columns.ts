/*
 * The rule for the columns beside the entries, which show the votes and the commitIndex:
 *
 * 1. A column stays if an author's picture asks for it.
 * 2. In free play, commands matter more. Both columns go if the entries then show more of them.
 * 3. The votes also go if the entries would have very little room.
 * 4. A small page has one column for both. It shows the commitIndex while the text is about that.
 */
import type { ColumnsOfTexts } from './columns-of-texts.js';
import type { PanelColumns } from './panel-columns.js';

export interface SideColumnNeeds {
  /** The width of the entries and the side columns together, in em. */
  readonly roomEm: number;
  /** The number of side columns for which the page has room, unless a picture asks for more. */
  readonly allowed: number;
  readonly widthEm: Readonly<Record<'votes' | 'commit', number>>;
  readonly asked: Pick<ColumnsOfTexts, 'votes' | 'commit' | 'both'>;
  /** True if a text may refer to any column, or if the view needs both. */
  readonly keepsBoth: boolean;
  readonly isAboutCommit: boolean;
  /** The least room for the entries beside the votes, in em. */
  readonly minEntriesEm: number;
  readonly columnsIn: (roomEm: number) => PanelColumns;
}

/** What the columns before and after the entries show, and their widths in em. A hidden one is only a gap. */
export interface SideColumns {
  readonly first: 'votes' | 'commit' | null;
  readonly second: 'commit' | null;
  readonly firstEm: number;
  readonly secondEm: number;
}

const GAP_EM = 0.4;
/** Beyond this many entries, a log is too long for all commands anyway, and only the newest count. */
const COUNTED_ENTRIES = 12;

export function chooseSideColumns(needs: SideColumnNeeds): SideColumns {
  const { roomEm, allowed, widthEm, asked, keepsBoth, isAboutCommit, columnsIn } = needs;
  const withColumns = (first: SideColumns['first'], hasSecond: boolean): SideColumns => ({
    first,
    second: hasSecond ? 'commit' : null,
    // A shared column keeps its width, so that the entries do not move when its content changes.
    firstEm:
      first === null ? GAP_EM : hasSecond ? widthEm.votes : Math.max(widthEm.votes, widthEm.commit),
    secondEm: hasSecond ? widthEm.commit : GAP_EM,
  });
  const restOf = ({ firstEm, secondEm }: SideColumns): number => roomEm - firstEm - secondEm;
  if (allowed === 0) return withColumns(null, asked.commit);
  const hasBoth = allowed > 1 || asked.both;
  const usual = withColumns(!hasBoth && isAboutCommit ? 'commit' : 'votes', hasBoth);
  const none = withColumns(null, false);
  if (roomEm <= 0) return usual;
  if (!keepsBoth && showsMoreCommands(columnsIn(restOf(none)), columnsIn(restOf(usual))))
    return none;
  const isNarrow = restOf(usual) < needs.minEntriesEm && !asked.votes;
  return isNarrow ? withColumns(null, hasBoth || asked.commit) : usual;
}

function showsMoreCommands(wider: PanelColumns, usual: PanelColumns): boolean {
  const isShort = usual.entries <= COUNTED_ENTRIES;
  return usual.isCrowded || (isShort && wider.commandsFrom < usual.commandsFrom);
}
