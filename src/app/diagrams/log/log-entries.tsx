import type { ReactNode } from 'react';
import { votesAndLogMarksWords } from '../../../i18n/catalogs/votes-and-log-marks.js';
import type { Log } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { entryAppearancesOf } from './entry-appearance.js';
import { LogCell, logCellState, type CellState } from './log-cell.js';
import { indexRangeBounds, type IndexRange, type LogColumns } from './log-columns.js';
import { LogFold } from './log-fold.js';
import { SnapshotBlock } from './snapshot-block.js';

interface Props {
  readonly server: RaftServer;
  readonly columns: LogColumns;
  readonly isTall: boolean;
  /** These replace the server's own log and states, to show what another server knows of them. */
  readonly log?: Log;
  readonly stateAt?: (index: number) => CellState;
  /** The content of a column after the end of the log. */
  readonly renderMissing?: (column: IndexRange, widthEm: number) => ReactNode;
  readonly onOpenFold?: ((index: number) => void) | undefined;
}

/** A log in its columns: the snapshot, then cells and folds. */
export function LogEntries(props: Props) {
  const { server, columns, isTall, log = server.node.log, renderMissing, onOpenFold } = props;
  const { stateAt = (index: number) => logCellState(server, index) } = props;
  const { raftarium } = useApp();
  const words = useCatalogWords(votesAndLogMarksWords);
  const em = useRootFontSizePx();
  const { id } = server;
  const { moment, subject } = raftarium.store.getState();
  const isLesson = subject?.lesson !== undefined;
  const appearanceOf =
    log === server.node.log ? entryAppearancesOf(server, moment, words, isLesson) : undefined;

  function showValues(): void {
    raftarium.select({ kind: 'node', id });
    raftarium.showLogView('values');
  }

  function renderColumn(column: IndexRange): ReactNode {
    const from = Math.max(column.from, log.start + 1);
    if (from > column.to) return null;
    const to = from > log.length ? column.to : Math.min(column.to, log.length);
    const box = indexRangeBounds(columns, { from, to });
    const widthEm = box.width / em;
    const shared = { node: id, state: stateAt(to) };
    const content =
      from > log.length ? (
        renderMissing?.({ from, to }, widthEm)
      ) : column.from < column.to ? (
        <LogFold {...shared} {...{ log, from, to, widthEm }} onOpen={onOpenFold} />
      ) : (
        <LogCell
          {...shared}
          entry={log.at(to)}
          index={to}
          room={{ widthEm, isTall }}
          appearance={appearanceOf?.(to)}
        />
      );
    return (
      content && (
        <span key={column.from} style={box}>
          {content}
        </span>
      )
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
