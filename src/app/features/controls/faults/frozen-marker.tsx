import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import type { StageGeometry, NodePlacement } from '../../../diagrams/stage/geometry.js';
import {
  heartbeatDotRadius,
  heartbeatDotPositions,
} from '../../../diagrams/stage/timer-display.js';
import './faults.css';

/** Draws a pause sign on each frozen server. This layer is above the nodes and the selection's halo. */
export function FrozenNodeMarkers({
  world,
  geometry,
}: {
  readonly world: World;
  readonly geometry: StageGeometry;
}) {
  return geometry.spots.map((spot) => {
    const server = findServer(world, spot.id);
    return (
      server?.status === 'paused' && (
        <FrozenNodeMarker key={spot.id} {...{ server, spot, geometry }} />
      )
    );
  });
}

/** The stopped countdown and the pause sign of a frozen process. */
export function FrozenNodeMarker({
  server,
  spot,
  geometry: { ring, ringWidth, em },
}: {
  readonly server: RaftServer;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
}) {
  return (
    <g className="frozen-ring" transform={`translate(${spot.x},${spot.y})`} aria-hidden="true">
      {server.node.leadership === null ? (
        <circle className="track" r={ring} strokeWidth={ringWidth} />
      ) : (
        heartbeatDotPositions(ring).map(({ x, y }) => (
          <circle
            key={`${x},${y}`}
            className="heartbeat-dot"
            cx={x}
            cy={y}
            r={heartbeatDotRadius(ringWidth)}
          />
        ))
      )}
      <path
        className="bars"
        d={`M${-0.32 * em},${-ring - 0.6 * em}v${1.2 * em}M${0.32 * em},${-ring - 0.6 * em}v${1.2 * em}`}
      />
    </g>
  );
}
