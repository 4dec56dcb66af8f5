import type { World } from '../../../core/simulation/world.js';
import { useWords } from '../../ui/app-context.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { usePointedName } from '../../ui/use-pointed-name.js';
import { useLogEm } from './use-log-em.js';
import { findColumn, indexRangePixelBounds, type LogColumns } from './log-columns.js';
import { widestFreePart, type ColumnSpan } from './annotation-geometry.js';
import type { IndexMarks } from './log-row-props.js';

interface FollowerProps {
  readonly follower: string;
  readonly columns: LogColumns;
}

/** The narrowest gap that has room for words, in em. */
const BEHIND_WORDS_EM = 4.2;

/**
 * Shows how many entries a short log lacks, for when collapsed columns hide that number. If an annotation outlines an
 * empty slot in the gap, the label takes the wider part beside it.
 */
export function MissingEntriesLabel({
  length,
  behind,
  columns,
  emptySlots,
}: {
  readonly length: number;
  readonly behind: number;
  readonly emptySlots: readonly ColumnSpan[];
  readonly columns: LogColumns;
}) {
  const text = useWords().log.behind(behind);
  const from = (findColumn(columns, length)?.to ?? 0) + 1;
  const gap = indexRangePixelBounds(columns, { from, to: Math.max(from - 1, length + behind) });
  const box = widestFreePart(gap, emptySlots);
  const fits = box.width >= BEHIND_WORDS_EM * useLogEm();
  return (
    <p className="log-behind line" style={{ ...box }} title={text}>
      <i />
      {fits && text}
      <i />
    </p>
  );
}

/** In em: the offset of the nextIndex triangle if its index has no column, and that of its name. */
const [PAST_END_EM, NAME_OFFSET_EM] = [0.7, 0.7];

interface MatchAndNextProps extends FollowerProps {
  readonly marks: IndexMarks;
  readonly namesMarks: boolean;
  /** The last index that has a column. */
  readonly length: number;
  /** The previous nextIndex. It is set while the triangle is animated from there to the new nextIndex. */
  readonly slidesFrom?: number | undefined;
  /** The ticks and crosses in the same gap, which the name of nextIndex must avoid. */
  readonly badges?: readonly ColumnSpan[] | undefined;
}

/** Returns the side of the nextIndex triangle at `x` that has room for its name, if any. Lengths are in px. */
export function sideOfNextIndexName(
  x: number,
  nameWidth: number,
  rowWidth: number,
  badges: readonly ColumnSpan[] = [],
): 'after' | 'before' | null {
  const isFree = (from: number, to: number): boolean =>
    badges.every(({ left, width }) => to <= left || left + width <= from);
  if (x + nameWidth <= rowWidth && isFree(x, x + nameWidth)) return 'after';
  return isFree(x - nameWidth, x) ? 'before' : null;
}

/**
 * The leader's knowledge of a follower, in the gap under its row: a line up to matchIndex, and a triangle at nextIndex.
 * Their labels name the follower, because the gap also borders the next row.
 */
export function MatchAndNextIndexMarkers(props: MatchAndNextProps) {
  const { marks, namesMarks, follower, columns, length, slidesFrom, badges } = props;
  const { leader, match, next } = marks;
  const words = useWords().log;
  const em = useLogEm();
  const pointed = usePointedName();
  const isPointed = (kind: 'nextIndex' | 'matchIndex'): boolean =>
    pointed?.kind === kind && pointed.leader === leader && pointed.follower === follower;
  const xOf = (index: number) =>
    index > length
      ? columns.x(length) + PAST_END_EM * em
      : (columns.x(index - 1) + columns.x(index)) / 2;
  const nextName = words.markOf(words.next, follower);
  const nameWidth = (NAME_OFFSET_EM + textWidth(nextName, SMALL_TEXT_EM, 'bold')) * em;
  const side =
    namesMarks && next !== undefined
      ? sideOfNextIndexName(xOf(next), nameWidth, columns.x(Infinity), badges)
      : null;
  return (
    <>
      {match !== undefined && (
        <span
          className={`log-mark match ${isPointed('matchIndex') ? 'pointed' : ''}`}
          style={{ width: columns.x(match) }}
          title={`matchIndex ${match}`}
        >
          {namesMarks && <b className="before">{words.markOf(words.match, follower)}</b>}
        </span>
      )}
      {next !== undefined && (
        <span
          className={`log-mark next phase ${isPointed('nextIndex') ? 'pointed' : ''}`}
          style={{ '--x': `${xOf(next)}px`, '--earlier-x': `${xOf(slidesFrom ?? next)}px` }}
          title={`nextIndex ${next}`}
        >
          <NextTriangle />
          {side !== null && <b className={side}>{nextName}</b>}
        </span>
      )}
    </>
  );
}

function NextTriangle() {
  return (
    <svg viewBox="0 0 12 8" aria-hidden="true">
      <path d="M6,0L12,8H0Z" fill="currentColor" />
    </svg>
  );
}

/** Names the marks when the rows are too low to do so. */
export function MatchAndNextIndexLegend() {
  const { match, next } = useWords().log;
  return (
    <p className="log-mark-key line">
      <i /> {match} <NextTriangle /> {next}
    </p>
  );
}

/**
 * Draws a bracket around the entries that a follower's rejection reports, while that rejection is in flight. When the
 * leader receives it, the bracket shows the indexes that the leader goes back over, which can be fewer.
 */
export function ConflictRangeBracket({ follower, columns }: FollowerProps) {
  const conflict = useDeepEqualSlice(({ moment }) => findConflictRange(moment.world, follower));
  return (
    conflict && <div className="skipped-term" style={indexRangePixelBounds(columns, conflict)} />
  );
}

function findConflictRange({ event, exchanges }: World, id: string) {
  for (const fact of event.facts) {
    if (
      fact.kind === 'next-index-lowered' &&
      fact.follower === id &&
      fact.before > fact.nextIndex + 1
    ) {
      return { from: fact.nextIndex, to: fact.before - 1 };
    }
  }
  for (const exchange of exchanges) {
    if (exchange.path !== '/append_entries' || exchange.to !== id || exchange.phase !== 'reply')
      continue;
    const { conflictIndex, conflictTerm } = exchange.reply?.body ?? {};
    const to = exchange.request.prevLogIndex;
    if (conflictIndex !== undefined && conflictTerm !== undefined && conflictIndex < to) {
      return { from: conflictIndex, to };
    }
  }
  return null;
}
