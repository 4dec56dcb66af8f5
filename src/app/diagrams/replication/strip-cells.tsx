import { shownEntryOf } from '../../../core/history/placeholder-command.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { termColorClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { textWidth } from '../../ui/text-width.js';
import { useInitialDisks } from '../../ui/use-shown-values.js';
import type { LogGeometry } from '../log/annotation-geometry.js';
import { layOutCellInColumn } from '../log/cell-layout.js';
import { CellText } from '../log/log-cell.js';
import { indexRangePixelBounds } from '../log/log-columns.js';
import type { CellHeight } from '../log/row-layout.js';
import type { StripRequest } from './strip-content.js';
import { useReplicationWords } from './words.js';

/** The narrowest cell in which the checked term has its letter and a question mark, and a snapshot its name, in em. */
const ROOM_EM = { letter: 1.5, question: 2.2, snapshot: 11, padding: 0.7 } as const;

/** The largest font size of the checked term, as in `message-strip.css`. */
const CHECKED_TEXT_EM = 1.05;

/** Draws a request in the columns of the logs: the entry to compare, and the entries to store. */
export function StripCells({
  request,
  geometry,
  maxLines,
}: CellHeight & {
  readonly request: StripRequest;
  readonly geometry: LogGeometry;
}): Markup {
  const words = useReplicationWords();
  const disks = useInitialDisks();
  const { checked, entries } = request;
  const { columns, em } = geometry;
  if (checked === null || checked.index < 0) return null;
  if (checked.field === 'lastIncluded') {
    const width = columns.x(checked.index);
    return (
      <span style={{ left: 0, width }}>
        <span className={`cell snapshot committed ${termColorClass(Math.max(0, checked.term))}`}>
          <b>
            {width >= ROOM_EM.snapshot * em ? words.snapshot(checked.index) : `1–${checked.index}`}
          </b>
        </span>
      </span>
    );
  }
  return columns.ranges.map(({ from, to }) => {
    const box = indexRangePixelBounds(columns, { from, to });
    const widthEm = box.width / em;
    const entry = entries?.[from - checked.index - 1];
    const isChecked = from <= checked.index && checked.index <= to;
    if (entry === undefined && !isChecked) return null;
    const { term } = entry ?? checked;
    const text = entry ? shortCommand(shownEntryOf(entry, from, disks).command) : '';
    const { className, lines } = layOutCellInColumn(
      text,
      term,
      from,
      { maxLines, widthEm },
      columns,
    );
    const isQuestion = widthEm >= ROOM_EM.question && checked.field === 'prevLog';
    const question = `${widthEm < ROOM_EM.letter ? '' : 't'}${term}${isQuestion ? '?' : ''}`;
    const inWords = words.checkedTerm(term);
    const fitsWords =
      isQuestion && textWidth(inWords, CHECKED_TEXT_EM, 'bold') + ROOM_EM.padding <= widthEm;
    const symbol =
      term < 0 ? '?' : isChecked ? (fitsWords ? inWords : question) : from < to && '···';
    return (
      <span key={from} style={{ ...box, '--width': `${box.width}px` }}>
        {symbol === false ? (
          <span className={`cell ${termColorClass(term)} ${className}`}>
            <CellText lines={lines} term={term} />
          </span>
        ) : (
          <span className={isChecked ? 'cell checked-cell' : 'cell t0'}>
            <b>{symbol}</b>
          </span>
        )}
      </span>
    );
  });
}
