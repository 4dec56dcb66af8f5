import type { Ref } from 'react';
import { showsFigure2Names } from '../../store/modes/lesson-view.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { useLogEm } from './use-log-em.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { LessonAids } from './lesson-aids.js';
import { indexRangePixelBounds, type LogColumns } from './log-columns.js';

interface Props extends LessonAids {
  readonly columns: LogColumns;
  /** The last index in use. Later columns have no number. */
  readonly length?: number;
  /** Receives the element that is as wide as the cells of a row. */
  readonly trackRef?: Ref<HTMLDivElement>;
}

const FIGURE_2_HEADINGS = {
  term: 'currentTerm',
  voted: 'votedFor',
  commit: 'commitIndex',
} as const;

/** The headings above the rows. An index that is too wide for its column keeps its last digits. */
export function LogAxis({ columns, length = Infinity, trackRef, introducesLogs }: Props) {
  const { log } = useWords();
  const hasFigure2Names = useAppState(showsFigure2Names);
  const headings = hasFigure2Names ? FIGURE_2_HEADINGS : log;
  const em = useLogEm();
  return (
    <div className={hasFigure2Names ? 'log-axis figure-2-names' : 'log-axis'} aria-hidden="true">
      <span />
      {introducesLogs ? (
        <span className="log-title">{log.index}</span>
      ) : (
        <>
          <span className="log-term" data-field="currentTerm">
            {headings.term}
          </span>
          <span className="log-vote" data-field="votedFor">
            {headings.voted}
          </span>
        </>
      )}
      <div ref={trackRef}>
        {columns.ranges.map(({ from, to }) => {
          if (from > Math.max(1, length)) return null;
          const box = indexRangePixelBounds(columns, { from, to });
          const labels =
            from === to ? [`${to}`, `…${`${to}`.slice(-2)}`] : [`${from}–${to}`, `…${to}`];
          return (
            <span key={from} className="log-index" style={box}>
              {labels.find(
                (label) => textWidth(label.replaceAll(/\d/g, '0'), SMALL_TEXT_EM * em) <= box.width,
              )}
            </span>
          );
        })}
      </div>
      <span className="log-ends" data-field="commitIndex">
        {headings.commit}
      </span>
    </div>
  );
}
