import { useWorldIgnoringTimers } from '../../../ui/app-context.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { chooseColumns, sizeColumns } from '../../../diagrams/log/column-rule.js';
import type { LogColumns } from '../../../diagrams/log/log-columns.js';
import { LogEntries } from '../../../diagrams/log/log-entries.js';
import { findLogLandmarks } from '../../../diagrams/log/log-landmarks.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';

interface Props {
  readonly layout: ComparisonChartLayout;
  /** Length of the longest log in either run. */
  readonly columns: number;
}

const MAX_SNAPSHOT_WIDTH_EM = 4.8;

/** Narrows the snapshot, so that it takes less space than the entries it replaces. */
function withCompactSnapshot(scale: LogColumns, start: number, em: number): LogColumns {
  const { x } = scale;
  const saved = Math.max(0, x(start) - MAX_SNAPSHOT_WIDTH_EM * em);
  return saved === 0
    ? scale
    : { ...scale, x: (index) => x(index) - saved * Math.min(1, x(index) / x(start)) };
}

/** The log of each node at the playhead, at the end of its lane. */
export function ComparisonLogs({ layout: { middles, pitch, em }, columns }: Props) {
  const { servers } = useWorldIgnoringTimers();
  const [box, { width }] = useElementSize<HTMLDivElement>();
  // Both runs get equal columns, in which each cell shows as much as fits.
  const needs = {
    ...findLogLandmarks(servers, []),
    slots: columns,
    compacted: 0,
    opened: [],
    widthsAt: null,
  };
  const scale = {
    ...sizeColumns(chooseColumns(needs, width / em), needs, { width, em, maxLines: 1 }),
    commandsFrom: 1,
  };
  const cell = Math.min(1.6 * em, pitch - 1);
  return (
    <div inert ref={box} style={{ '--cell': `${cell}px` }}>
      {servers.map((server, i) => (
        <div key={server.id} className="log-cells" style={{ top: (middles[i] ?? 0) - cell / 2 }}>
          <LogEntries
            server={server}
            maxLines={1}
            columns={withCompactSnapshot(scale, server.node.log.start, em)}
          />
        </div>
      ))}
    </div>
  );
}
