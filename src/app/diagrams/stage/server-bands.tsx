import type { Point, StageGeometry } from './geometry.js';
import { formatSvgPoints, unitVector } from './messages/message-lanes.js';
import { serverGroupOutlineOf, type ServerGroupOutline } from './server-band-shapes.js';
import type { ServerGroup } from './server-groups.js';

const EDGE_PX = 1;
const BADGE_RADIUS_EM = 0.65;

interface Props {
  readonly groups: readonly Pick<ServerGroup, 'ids' | 'tone'>[];
  readonly geometry: StageGeometry;
}

/** A tinted band under each group of servers. Bands that may cross have an edge, because the tints are much alike. */
export function ServerGroupBackgrounds({ groups, geometry }: Props) {
  return groups
    .toSorted((a, b) => b.ids.length - a.ids.length)
    .map(({ ids, tone }, i, sorted) => {
      const below = sorted.slice(0, i).map((group) => group.ids);
      const shape = serverGroupOutlineOf(ids, below, geometry);
      const edge = shape.isScattered ? EDGE_PX : 0;
      return (
        <g key={`${tone} ${ids.join()}`} className={`server-band ${tone}`} aria-hidden="true">
          {shape.isScattered && (
            <g className="band-edge">
              <BandArea {...shape} />
            </g>
          )}
          <BandArea {...shape} radius={shape.radius - edge} neck={shape.neck - edge} />
        </g>
      );
    });
}

function BandArea({ servers, radius, polygons, neck }: ServerGroupOutline) {
  return (
    <>
      {polygons.map(formatSvgPoints).map((points) => (
        <polygon key={points} points={points} strokeWidth={2 * neck} />
      ))}
      {servers.map(({ id, x, y }) => (
        <circle key={id} cx={x} cy={y} r={radius} />
      ))}
    </>
  );
}

/** The name of a server's group, on the inner side of its ring. Drawn over servers and countdowns. */
export function GroupBadge({
  name,
  spot,
  geometry: { centre, disc, em },
}: {
  readonly name: string | number;
  readonly spot: Point;
  readonly geometry: StageGeometry;
}) {
  const { x, y } = unitVector(spot, centre);
  const distance = disc + BADGE_RADIUS_EM * em;
  return (
    <g
      className="group-badge"
      transform={`translate(${spot.x + distance * x},${spot.y + distance * y})`}
      aria-hidden="true"
    >
      <circle r={BADGE_RADIUS_EM * em} />
      <text dy="0.36em">{name}</text>
    </g>
  );
}
