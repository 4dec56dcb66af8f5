import { memo } from 'react';
import { useWords } from '../../ui/app-context.js';
import { inclusiveRange } from './log-row.js';

interface Props {
  readonly first: number;
  readonly last: number;
  /** In px: the width of the fixed part on the left, and of a column. */
  readonly nameWidth: number;
  readonly columnWidth: number;
}

/** The indexes above the rows, and the heading of the number after each row. */
export const LogIndexAxis = memo(function LogIndexAxis({
  first,
  last,
  nameWidth,
  columnWidth,
}: Props) {
  const words = useWords();
  return (
    <div className="log-axis">
      <div className="log-name">
        <h2>{words.tabs.log}</h2>
        <span aria-hidden="true">{words.log.index}</span>
      </div>
      {inclusiveRange(first, last).map((index) => (
        <span
          key={index}
          aria-hidden="true"
          className="log-index"
          style={{ left: nameWidth + (index - 1) * columnWidth, width: columnWidth }}
        >
          {index}
        </span>
      ))}
      <span className="log-ends" data-field="commitIndex">
        {words.log.commit}
      </span>
    </div>
  );
});
