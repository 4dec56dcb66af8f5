import { memo } from 'react';
import { useMessages } from '../../ui/app-context.js';
import { range } from './row.js';

interface Props {
  readonly first: number;
  readonly last: number;
  /** In px: the width of the fixed part on the left, and of a column. */
  readonly name: number;
  readonly cell: number;
}

/** The indexes above the rows, and the heading of the number after each row. */
export const LogAxis = memo(function LogAxis({ first, last, name, cell }: Props) {
  const words = useMessages();
  return (
    <div className="log-axis">
      <div className="log-name">
        <h2>{words.tabs.log}</h2>
        <span aria-hidden="true">{words.log.index}</span>
      </div>
      {range(first, last).map((index) => (
        <span
          key={index}
          aria-hidden="true"
          className="log-index"
          style={{ left: name + (index - 1) * cell, width: cell }}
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
