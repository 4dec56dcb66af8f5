import { max } from 'd3';
import { useMemo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { placeholderCommandsOf } from '../../../../core/history/placeholder-command.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { isSnapshotContentUnknown } from '../../../../core/server/state-machine-state.js';
import { PersistentMap } from '../../../../core/util/persistent-map.js';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import { lessonAidsOf } from '../../../diagrams/log/lesson-aids.js';
import { LogPanel, type ColumnBesideLogs } from '../../../diagrams/log/log-panel.js';
import type { RowLayout } from '../../../diagrams/log/row-layout.js';
import { useLogEm } from '../../../diagrams/log/use-log-em.js';
import {
  useAppState,
  useLocalizedCatalog,
  useShowsRealServers,
  useUnrecordedFields,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import { useInitialDisks } from '../../../ui/use-shown-values.js';
import { layOutMachines } from './machine-layout.js';
import { formatCell, MachineRow, type MissingValues } from './machine-row.js';
import {
  explainedEventsOf,
  findAutomaticApplication,
  findRecentApplication,
  listAutomaticCommits,
} from './recent-applications.js';
import { countValues, listValueColumns } from './value-table.js';
import './logs-with-values.css';

/**
 * The widths in em of the arrow and of the narrowest box, and the shares of a row that a box takes at least and at
 * most. A lesson's texts are about the logs, so those get more room.
 */
const WIDTHS = {
  tab: { arrow: 3.2, box: 6.6, minShare: 0.24, maxShare: 0.38 },
  lesson: { arrow: 1.1, box: 3.6, minShare: 0.1, maxShare: 0.25 },
} as const;

/** A box in a tall row is higher than the entries, so that it can list more keys. Both sizes are in em. */
const BOX_EM = { maxHeight: 4, gap: 0.7 } as const;

/** In rows of this width, hidden values keep their room, so that nothing moves. Narrower rows need it for entries. */
const MIN_ROW_FOR_HIDDEN_EM = 30;

interface Props {
  /** True for the Values tab, and false for a lesson's logs. */
  readonly isTab: boolean;
  /** True if there is room for a bracket that names the log. */
  readonly namesLog?: boolean;
}

/** Draws each server's log and, beside it, the state machine that applies it (Figure 1). */
export function LogsWithValues({ isTab, namesLog = false }: Props): Markup {
  const words = useLocalizedCatalog(stateMachineWords);
  const { servers } = useWorldIgnoringTimers();
  const em = useLogEm();
  const isShown = useAppState((state) => isTab || lessonAidsOf(state).showsValues === true);
  const events = useAppState(explainedEventsOf, shallow);
  const commits = useAppState(listAutomaticCommits, shallow);
  const disks = useInitialDisks();
  const placeholders = useMemo(() => placeholderCommandsOf(disks), [disks]);
  const whyMissing = useMissingValues();
  const machines = servers
    .filter((server) => whyMissing(server) === null)
    // A lesson explains sessions with a table of its own.
    .map((server) => (isTab ? server : { ...server, sessions: PersistentMap.empty }))
    .map((server) => ({
      server,
      applied: findRecentApplication(server, events) ?? findAutomaticApplication(server, commits),
      count: countValues(server, placeholders),
    }));
  const columns = listValueColumns(machines, placeholders);

  function layOutBeside(rowWidth: number, rows: RowLayout): ColumnBesideLogs {
    const { arrow, box, minShare, maxShare } = WIDTHS[isTab ? 'tab' : 'lesson'];
    const room = {
      minWidth: Math.max(box, (minShare * rowWidth) / em),
      maxWidth: Math.max(box, (maxShare * rowWidth) / em),
      height: Math.max(rows.cell / em, Math.min(BOX_EM.maxHeight, rows.row / em - BOX_EM.gap)),
    };
    const total = max(machines, ({ count }) => count) ?? 0;
    const layout = layOutMachines(columns, total, room, (column, cell) =>
      formatCell(column, cell, words),
    );
    const style = {
      '--box-height': `${room.height * em}px`,
      '--box': `${layout.width * em}px`,
      '--arrow': `${arrow * em}px`,
    };
    return {
      width: isShown || rowWidth >= MIN_ROW_FOR_HIDDEN_EM * em ? (layout.width + arrow) * em : 0,
      replacesSideColumns: isTab,
      heading: isShown && (
        <>
          {namesLog && (
            <div className="log-disk log-bracket" aria-hidden="true">
              <p className="line">
                <i />
                <b>{words.log}</b>
                <i />
              </p>
            </div>
          )}
          <div className="machine-headings" style={style} aria-hidden="true">
            {isTab && <span data-field="lastApplied">{words.applied}</span>}
            <b>{isTab ? words.stateMachine : words.value}</b>
          </div>
        </>
      ),
      render: (geometry, freeFrom) =>
        isShown && (
          <ul className="machines" style={style} aria-label={words.heading}>
            {servers.map((server) => {
              const machine = machines.find((one) => one.server.id === server.id);
              return (
                <MachineRow
                  key={server.id}
                  {...{ server, layout, geometry }}
                  applied={machine?.applied ?? null}
                  count={machine?.count ?? 0}
                  missing={whyMissing(server)}
                  showsLastApplied={isTab}
                  arrowFrom={freeFrom(server.id)}
                />
              );
            })}
          </ul>
        ),
    };
  }

  return <LogPanel layOutBeside={layOutBeside} />;
}

/** Returns a function that says why a server's values cannot be shown. That function returns null if they can. */
function useMissingValues(): (server: RaftServer) => MissingValues | null {
  const words = useLocalizedCatalog(stateMachineWords);
  const viewer = useNodePerspective()?.knowledge.node;
  const isReal = useShowsRealServers();
  const isUnrecorded = useUnrecordedFields().has('log');
  return ({ id, status, node }) => {
    if (viewer !== undefined && id !== viewer)
      return { text: words.notKnownTo(viewer), short: words.unknownShort, lastApplied: '?' };
    if (status === 'down')
      return {
        text: isReal ? words.downShort : words.down,
        short: words.downShort,
        lastApplied: '–',
      };
    return isUnrecorded || isSnapshotContentUnknown(node.log.snapshot)
      ? { text: words.unknownValues, short: words.unknownShort }
      : null;
  };
}
