import { useStill } from '../../ui/app-context.js';
import { useSize } from '../../ui/use-size.js';
import { scaleOf, type Scale } from '../state-machine/scale.js';
import { Strip } from '../state-machine/strip.js';
import type { ChartLayout } from './chart-layout.js';

interface Props {
  readonly layout: ChartLayout;
  /** Length of the longest log in either run. */
  readonly columns: number;
}

const SNAPSHOT = 4.4;

/** Narrows the snapshot, so that it takes less space than the entries it replaces. */
function shortened(scale: Scale, start: number, em: number): Scale {
  const { x } = scale;
  const saved = Math.max(0, x(start) - SNAPSHOT * em);
  return saved === 0
    ? scale
    : { ...scale, x: (index) => x(index) - saved * Math.min(1, x(index) / x(start)) };
}

/** The log of each node at the playhead, at the end of its lane. */
export function SmallLogs({ layout: { middles, pitch, em }, columns }: Props) {
  const { servers } = useStill();
  const [box, { width }] = useSize<HTMLDivElement>();
  const scale = scaleOf(columns, 0, width, em);
  const cell = Math.min(1.6 * em, pitch - 1);
  return (
    <div className="one-line" ref={box} style={{ '--cell': `${cell}px` }}>
      {servers.map((server, i) => (
        <div key={server.id} className="log-cells" style={{ top: (middles[i] ?? 0) - cell / 2 }}>
          <Strip server={server} scale={shortened(scale, server.node.log.start, em)} />
        </div>
      ))}
    </div>
  );
}
