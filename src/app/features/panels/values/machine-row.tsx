import type { CSSProperties } from 'react';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import type { StateMachineWords } from '../../../../i18n/en/state-machine.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import type { LogGeometry } from '../../../diagrams/log/annotation-geometry.js';
import { indexRangePixelBounds } from '../../../diagrams/log/log-columns.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { termColorClass } from '../../../ui/formatting.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import {
  useHighlight,
  useHighlightAnimation,
  useIsPausedForAnimation,
} from '../../../ui/use-highlight.js';
import {
  SPARE_EM,
  valueTextWidth,
  type MachineLayout,
  type PlacedColumn,
} from './machine-layout.js';
import type { RecentApplication } from './recent-applications.js';
import { StateMachineContents } from './state-machine-contents.js';
import type { ValueCell, ValueColumn } from './value-table.js';

/** What a box says in place of its values. */
export interface MissingValues {
  readonly text: string;
  /** The text for a box that is too small. */
  readonly short: string;
  /** The sign that replaces lastApplied, if that is missing too. */
  readonly lastApplied?: string;
}

interface Props {
  readonly server: RaftServer;
  readonly applied: RecentApplication | null;
  /** The number of the server's keys and clients. */
  readonly count: number;
  readonly missing: MissingValues | null;
  readonly layout: MachineLayout;
  readonly geometry: LogGeometry;
  readonly showsLastApplied: boolean;
  /** The x in px at which the arrow may start. */
  readonly arrowFrom: number;
}

/** Formats a value as `x = 5`, and a session as `c1 #2`. A missing one is named only if that is news. */
export function formatCell(
  { kind, name }: ValueColumn,
  { value, change, rivals }: ValueCell,
  words: StateMachineWords,
): string {
  if (value === null) return change !== null || rivals.length > 0 ? words.absent(name) : '';
  return kind === 'key' ? `${name} = ${value}` : `${name} #${value}`;
}

/** One server's state machine, and the arrow that leads to it from the log. */
export function MachineRow(props: Props): Markup {
  const { server, applied, count, missing, layout, geometry, showsLastApplied, arrowFrom } = props;
  const words = useLocalizedCatalog(stateMachineWords);
  const { id, node } = server;
  const { em, spans, columns } = geometry;
  const latest = useHighlight()?.latest;
  const isMoving = useIsPausedForAnimation() && applied?.event === latest?.after.events;
  const motion = useHighlightAnimation<HTMLLIElement>(isMoving);
  const isAfterCheck = latest?.annotations.some(({ kind }) => kind !== 'fill') === true;
  const cells = layout.placed.flatMap((place) => {
    const cell = place.column.cells.get(id);
    const text = cell ? formatCell(place.column, cell, words) : '';
    return cell && text !== '' ? [{ place, cell, text }] : [];
  });
  const omitted = count - cells.filter(({ cell }) => cell.value !== null).length;
  const isShortened = cells.some(
    ({ place, text }) => valueTextWidth(text, layout.fontSize) > place.width + 0.01,
  );
  const boundsOf = (from: number, to: number): CSSProperties => {
    const { left, width } = indexRangePixelBounds(columns, { from, to });
    return { '--left': `${spans.cells.left + left}px`, '--width': `${width}px` };
  };
  const classes = [applied && 'applying', missing && 'missing', isAfterCheck && 'after-check'];
  return (
    <li
      ref={motion}
      className={['machine-row', ...classes.filter(Boolean)].join(' ')}
      aria-label={words.row(id)}
      style={{ '--arrow-from': `${Math.min(arrowFrom, spans.row.width)}px` }}
    >
      {applied && (
        <i className="applied-entries phase" style={boundsOf(applied.from, applied.to)} />
      )}
      <i className="machine-arrow">
        <svg viewBox="0 0 5 6" aria-hidden="true">
          <path d="M0 0L5 3L0 6Z" />
        </svg>
      </i>
      {showsLastApplied && (
        <b className="last-applied" aria-hidden="true">
          {missing?.lastApplied ?? node.lastApplied}
        </b>
      )}
      <div
        className="machine-box"
        style={{ '--value-lines': layout.lines, fontSize: layout.fontSize * em }}
      >
        {missing && <MissingNote {...{ missing, layout, geometry }} />}
        {!missing && count + cells.length === 0 && (
          <MissingNote
            missing={{ text: words.noValues, short: words.none }}
            {...{ layout, geometry }}
          />
        )}
        {cells.map(({ place, cell }) => (
          <Value
            key={`${place.column.kind} ${place.column.name}`}
            {...{ place, cell, em, isMoving }}
            fontSize={layout.fontSize}
          />
        ))}
        {(omitted > 0 || isShortened) && (
          <MenuButton
            className="all-values"
            label={words.row(id)}
            button={omitted > 0 ? `+${omitted}` : '…'}
            buttonLabel={`${omitted > 0 ? `+${omitted} ` : ''}${words.showAll(id)}`}
          >
            {() => (
              <p className="state-contents row of-server">
                <b className="subheading">{words.row(id)}</b>
                <StateMachineContents state={server} />
              </p>
            )}
          </MenuButton>
        )}
      </div>
      {showsLastApplied && missing?.lastApplied === undefined && (
        <span className="log-label">{words.appliedUpTo(node.lastApplied)}</span>
      )}
      {isMoving &&
        cells.map(({ place, cell }) => {
          const index = cell.change?.index ?? null;
          if (index === null) return null;
          const { term, command } = node.log.at(index);
          return (
            <span
              key={index}
              className={`travelling-entry phase ${termColorClass(term)}`}
              style={{
                ...boundsOf(index, index),
                '--target': `${place.left * em}px`,
                '--target-shift': (place.line + 0.5) / layout.lines - 0.5,
              }}
              aria-hidden="true"
            >
              {shortCommand(command)}
            </span>
          );
        })}
    </li>
  );
}

/** The share of a line that wrapped text is assumed to fill. */
const FILLED_SHARE = 0.8;
/** A narrower box would have a single word on each line. */
const MIN_NOTE_EM = 5;

function MissingNote({
  missing: { text, short },
  layout,
  geometry,
}: Pick<Props, 'layout' | 'geometry'> & { readonly missing: MissingValues }): Markup {
  const roomEm = (layout.width - SPARE_EM.cell) * geometry.rows.maxLines * FILLED_SHARE;
  if (textWidth(text, SMALL_TEXT_EM) <= roomEm && layout.width >= MIN_NOTE_EM)
    return <small>{text}</small>;
  return (
    <small title={text}>
      <span aria-hidden="true">{short}</span>
      <span className="log-label">{text}</span>
    </small>
  );
}

interface ValueProps {
  readonly place: PlacedColumn;
  readonly cell: ValueCell;
  readonly em: number;
  readonly fontSize: number;
  readonly isMoving: boolean;
}

function describeChange(old: string | null | undefined, words: StateMachineWords): string {
  if (old === undefined) return words.written;
  return old === null ? words.added : words.changedFrom(old);
}

/** A value. If it has just changed, it has a spot, and the old value is struck out beside it if there is room. */
function Value({ place, cell, em, fontSize, isMoving }: ValueProps): Markup {
  const words = useLocalizedCatalog(stateMachineWords);
  const { column, left, width, line } = place;
  const { value, change, rivals } = cell;
  const text = formatCell(column, cell, words);
  const old = change?.old ?? null;
  const isSession = column.kind === 'client' && value !== null;
  const label = [
    isSession ? words.session(column.name, Number(value)) : text,
    change && describeChange(change.old, words),
    rivals.length > 0 && words.differsFrom(rivals),
  ]
    .filter(Boolean)
    .join('; ');
  const showsOld =
    old !== null && rivals.length === 0 && valueTextWidth(`${text}→${old}`, fontSize) <= width;
  const box = { left: left * em, maxWidth: width * em, '--value-line': line };
  const classes = [
    change && 'changed phase',
    rivals.length > 0 && 'differs',
    isSession && 'of-client',
  ];
  return (
    <>
      {isMoving && old !== null && (
        <span className="machine-value replaced phase" style={box} aria-hidden="true">
          {formatCell(column, { ...cell, value: old }, words)}
        </span>
      )}
      <span
        className={['machine-value', ...classes.filter(Boolean)].join(' ')}
        style={box}
        title={label}
        translate="no"
        aria-hidden="true"
      >
        {rivals.length > 0 && <b>≠</b>}
        {showsOld && value !== null ? (
          <>
            {text.slice(0, -value.length)}
            <s>{old}</s>→{value}
          </>
        ) : (
          text
        )}
      </span>
      <span className="log-label">{label}</span>
    </>
  );
}
