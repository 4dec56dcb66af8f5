import type { Server } from '../../../core/server/server.js';
import type { Geometry, Spot } from '../../diagrams/stage/geometry.js';
import { beadSize, beadsOn } from '../../diagrams/stage/timers.js';

/** The stopped countdown and the pause sign of a frozen process. */
export function Still({
  server,
  spot,
  geometry: { ring, ringWidth, em },
}: {
  readonly server: Server;
  readonly spot: Spot;
  readonly geometry: Geometry;
}) {
  return (
    <g className="still-ring" transform={`translate(${spot.x},${spot.y})`} aria-hidden="true">
      {server.node.leadership === null ? (
        <circle className="track" r={ring} strokeWidth={ringWidth} />
      ) : (
        beadsOn(ring).map(({ x, y }) => (
          <circle key={`${x},${y}`} className="bead" cx={x} cy={y} r={beadSize(ringWidth)} />
        ))
      )}
      <path
        className="bars"
        d={`M${-0.32 * em},${-ring - 0.6 * em}v${1.2 * em}M${0.32 * em},${-ring - 0.6 * em}v${1.2 * em}`}
      />
    </g>
  );
}
