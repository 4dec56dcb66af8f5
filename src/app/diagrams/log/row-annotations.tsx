import { votesAndLogMarksWords } from '../../../i18n/catalogs/votes-and-log-marks.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { World } from '../../../core/simulation/world.js';
import { useAppState, useCatalogWords, useWords } from '../../ui/app-context.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { indexRangeBounds, type LogColumns } from './log-columns.js';

interface FollowerProps {
  readonly follower: string;
  readonly columns: LogColumns;
}

/** The narrowest gap that has room for words, in em. */
const BEHIND_WORDS_EM = 4.2;

/** Spans the entries that a short log lacks. */
export function MissingEntriesLabel({
  length,
  behind,
  columns,
}: {
  readonly length: number;
  readonly behind: number;
  readonly columns: LogColumns;
}) {
  const text = useWords().log.behind(behind);
  const box = indexRangeBounds(columns, { from: length + 1, to: length + behind });
  const fits = box.width >= BEHIND_WORDS_EM * useRootFontSizePx();
  return (
    <p className="log-behind" style={box} title={text}>
      <i />
      {fits ? text : `−${behind}`}
      <i />
    </p>
  );
}

/** The room that "match" needs to the left of its triangle, and "next" to the right of its own, in em. */
const MARK_LABEL_EM = 2.8;

/** The leader's knowledge of a follower: the last index known to match, if any, and the next one to send. */
export function MatchAndNextIndexMarks({
  leader,
  follower,
  columns,
}: FollowerProps & { readonly leader: RaftServer }) {
  const words = useWords().log;
  const em = useRootFontSizePx();
  const match = leader.node.leadership?.matchIndex[follower] ?? 0;
  const next = leader.node.leadership?.nextIndex[follower] ?? 1;
  const middleOf = (index: number) => (columns.x(index - 1) + columns.x(index)) / 2;
  // After a full row, the next index has no column.
  const isPastEnd = next > (columns.ranges.at(-1)?.to ?? 0);
  return (
    <>
      {match > 0 && (
        <p
          className="log-mark of-match"
          style={{ left: middleOf(match) }}
          title={`matchIndex ${match}`}
        >
          {middleOf(match) > (MARK_LABEL_EM / 2) * em && <span>{words.match}</span>}
          <MarkTriangle filled />
        </p>
      )}
      <p
        className="log-mark"
        style={{ left: middleOf(next) + (isPastEnd ? em / 2 : 0) }}
        title={`nextIndex ${next}`}
      >
        <MarkTriangle filled={false} />
        <span>{words.next}</span>
      </p>
    </>
  );
}

function MarkTriangle({ filled }: { readonly filled: boolean }) {
  return (
    <svg viewBox="-6 -5 12 10" aria-hidden="true">
      <path
        d="M-4.5,-3.5H4.5L0,4Z"
        fill={filled ? 'currentColor' : 'var(--bg)'}
        stroke="currentColor"
        strokeWidth="1.5"
      />
    </svg>
  );
}

/** Above the row of a leader that is handing over. */
export function LeadershipTransferLabel({ to }: { readonly to: string }) {
  return <p className="log-note">{useCatalogWords(votesAndLogMarksWords).handsOver(to)}</p>;
}

/** A bracket around the entries that one rejection covers, while it is in flight and when the leader reads it. */
export function ConflictRangeBracket({ follower, columns }: FollowerProps) {
  const words = useCatalogWords(votesAndLogMarksWords);
  const conflict = useAppState(
    ({ moment }) => findConflictRange(moment.world, follower),
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  if (conflict === null) return null;
  const { from, to, term } = conflict;
  return (
    <div className="skipped-term" style={indexRangeBounds(columns, conflict)}>
      <b>{term === null ? words.skips(to - from + 1) : words.conflict(term)}</b>
    </div>
  );
}

function findConflictRange({ event, exchanges }: World, id: string) {
  for (const fact of event.facts) {
    if (
      fact.kind === 'next-index-lowered' &&
      fact.follower === id &&
      fact.before > fact.nextIndex + 1
    ) {
      return { from: fact.nextIndex, to: fact.before - 1, term: null };
    }
  }
  for (const exchange of exchanges) {
    if (exchange.path !== '/append_entries' || exchange.to !== id || exchange.phase !== 'reply')
      continue;
    const { conflictIndex, conflictTerm } = exchange.reply?.body ?? {};
    const to = exchange.request.prevLogIndex;
    if (conflictIndex !== undefined && conflictTerm !== undefined && conflictIndex < to) {
      return { from: conflictIndex, to, term: conflictTerm };
    }
  }
  return null;
}
