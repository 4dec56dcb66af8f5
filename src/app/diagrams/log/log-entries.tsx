import type { CSSProperties, ReactNode } from 'react';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type {
  Annotation,
  RangeAnnotation,
} from '../../../teaching/annotations/annotation-types.js';
import type { Entry, Log } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useShownStore, useWords } from '../../ui/app-context.js';
import { usePointedName, type PointedName } from '../../ui/use-pointed-name.js';
import { useLogEm } from './use-log-em.js';
import { createEntryAppearanceLookup } from './entry-appearance.js';
import { LogCell, logCellState, type CellState } from './log-cell.js';
import { indexRangePixelBounds, type IndexRange, type LogColumns } from './log-columns.js';
import { CollapsedEntries } from './collapsed-entries.js';
import type { CellHeight } from './row-layout.js';
import { SnapshotBlock } from './snapshot-block.js';
import type { PlacedStruckOutEntry } from './struck-layout.js';

interface Props extends CellHeight {
  readonly server: RaftServer;
  readonly columns: LogColumns;
  /**
   * `log` and `stateAt` override the server's real log and cell states, to show what another server knows about this
   * log.
   */
  readonly log?: Log;
  readonly stateAt?: (index: number) => CellState;
  /** The content of a column after the end of the log. */
  readonly renderMissing?: (column: IndexRange, widthEm: number) => ReactNode;
  readonly onOpenFold?: ((index: number) => void) | undefined;
  /** The annotations that are being animated in this row. */
  readonly moving?: readonly Annotation[];
  readonly struck?: readonly PlacedStruckOutEntry[];
}

/** Renders a log in its columns: the snapshot, then single and collapsed entries. */
export function LogEntries(props: Props) {
  const { server, columns, log = server.node.log, renderMissing, onOpenFold } = props;
  const { maxLines, moving = [], struck = [] } = props;
  const isAfterCheck = moving.some(({ kind }) => ['compare', 'count', 'strike'].includes(kind));
  const pointed = usePointedName();
  const { stateAt = (index: number) => logCellState(server, index) } = props;
  const { raftarium } = useApp();
  const words = useWords().logAnnotations;
  const em = useLogEm();
  const { id } = server;
  const { moment, runDescription } = useShownStore().getState();
  const isLesson = runDescription?.lesson !== undefined;
  const appearanceOf =
    log === server.node.log
      ? createEntryAppearanceLookup(server, moment, words, isLesson)
      : undefined;

  function showValues(): void {
    raftarium.select({ kind: 'node', id });
    raftarium.showLogView('values');
  }

  function renderColumn(column: IndexRange): ReactNode {
    const from = Math.max(column.from, log.start + 1);
    if (from > column.to) return null;
    const to = from > log.length ? column.to : Math.min(column.to, log.length);
    const slot = indexRangePixelBounds(columns, { from, to: column.to });
    const taken = struck.find(({ index }) => index === to)?.taken ?? 0;
    const box = { left: slot.left + taken, width: slot.width - taken };
    const widthEm = box.width / em;
    const isPointed = isRangeNamed(id, { from, to }, pointed);
    if (from > log.length) {
      const missing = renderMissing?.({ from, to }, widthEm);
      return (
        missing && (
          <span
            key={column.from}
            style={box}
            className={isPointed ? 'pointed' : undefined}
            role="presentation"
            onClick={() => from === to && raftarium.store.getState().tool?.onEntryPress?.(id, to)}
          >
            {missing}
          </span>
        )
      );
    }
    const isFold = column.from < column.to;
    const renderAs = (state: CellState) =>
      isFold ? (
        <CollapsedEntries
          node={id}
          {...{ state, log, from, to, widthEm }}
          endsEarly={to < column.to}
          onOpen={onOpenFold}
        />
      ) : (
        <LogCell
          node={id}
          state={state}
          entry={log.at(to)}
          index={to}
          room={{ widthEm, maxLines }}
          columns={columns}
          appearance={appearanceOf?.(to)}
        />
      );
    const annotationOfKind = (kind: RangeAnnotation['kind']) =>
      moving.find(
        (annotation): annotation is RangeAnnotation =>
          annotation.kind === kind && annotation.from <= to && to <= annotation.to,
      );
    const [fill, land] = [annotationOfKind('fill'), annotationOfKind('land')];
    const classes = [
      land && `landing phase ${isAfterCheck ? 'after-check' : ''}`,
      (isPointed || (!isFold && isEntryNamed(log.at(to), pointed))) && 'pointed',
    ];
    return (
      <span
        key={column.from}
        style={{
          ...box,
          '--width': `${box.width}px`,
          ...(land && { '--landing-left': `${columns.x(land.from - 1)}px` }),
        }}
        className={classes.filter(Boolean).join(' ') || undefined}
      >
        {renderAs(stateAt(to))}
        {fill && (
          <span
            className="unfilled phase"
            style={fillPhaseOf({ from, to }, fill, isAfterCheck)}
            inert
          >
            <span style={{ width: box.width }}>{renderAs('stored')}</span>
          </span>
        )}
      </span>
    );
  }

  return (
    <>
      {log.snapshot !== null && (
        <SnapshotBlock
          log={log}
          x={columns.x}
          press={{
            label: words.opens(id, log.start, log.snapshot.lastIncludedTerm),
            action: showValues,
          }}
        />
      )}
      {columns.ranges.map(renderColumn)}
    </>
  );
}

function isRangeNamed(id: string, { from, to }: IndexRange, name: PointedName | null): boolean {
  return (
    name?.kind === 'indexes' &&
    name.ids.includes(id) &&
    Math.max(from, name.from) <= Math.min(to, name.to)
  );
}

function isEntryNamed({ command, term }: Entry, name: PointedName | null): boolean {
  if (name?.kind === 'entry') return shortCommand(command) === name.command;
  return name?.kind === 'term' && term === name.term;
}

/**
 * When committed entries turn solid, in fractions of the highlight animation. `lateStart` applies if a comparison,
 * count or deletion is drawn first.
 */
const FILL = { length: 0.35, start: 0.1, lateStart: 0.5 } as const;

/** Returns CSS variables for the interval of the animation in which `part` of a committed range turns solid. */
function fillPhaseOf(part: IndexRange, { from, to }: IndexRange, isLate: boolean): CSSProperties {
  const progressAt = (index: number) =>
    (isLate ? FILL.lateStart : FILL.start) +
    (FILL.length * Math.max(0, index - from)) / (to - from + 1);
  return { '--from': progressAt(part.from), '--to': progressAt(part.to + 1) };
}
