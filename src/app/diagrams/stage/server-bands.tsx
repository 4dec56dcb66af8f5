import type { NodeId } from '../../../core/raft/node.js';
import type { Point, StageGeometry } from './geometry.js';
import { formatSvgPoints, unitVector } from './messages/message-lanes.js';
import { serverGroupOutlineOf, type ServerGroupOutline } from './server-band-shapes.js';
import type { ServerGroup } from './server-groups.js';

const EDGE_PX = 1.5;
const BADGE_RADIUS_EM = 0.65;

/** Other bands lie this far inside the outlines of a partition, so that they do not cover them. */
const INSET_EM = 0.25;

interface Props {
  readonly groups: readonly Pick<ServerGroup, 'ids' | 'tone' | 'isSide'>[];
  /** The sides of a partition that are not among the groups. */
  readonly unnamedSides?: readonly (readonly NodeId[])[];
  readonly geometry: StageGeometry;
}

/**
 * Draws a tinted band under each group of servers, and an outline around each side of a partition. Bands that may cross
 * have an edge too, because the tints are much alike.
 */
export function ServerGroupBackgrounds({ groups, unnamedSides = [], geometry }: Props) {
  const sides = unnamedSides.map((ids) => ({ ids, tone: 'clear', isSide: true }));
  return [sides, groups].flatMap((layer) =>
    layer
      .toSorted((a, b) => b.ids.length - a.ids.length)
      .map(({ ids, tone, isSide }, i, sorted) => {
        const below = sorted.slice(0, i).map((group) => group.ids);
        const shape = serverGroupOutlineOf(ids, below, geometry);
        const shrunkBy = (px: number) => ({
          ...shape,
          radius: shape.radius - px,
          neck: shape.neck - px,
        });
        const inset = !isSide && sides.length > 0 ? INSET_EM * geometry.em : 0;
        const edge = isSide || shape.isScattered ? EDGE_PX : 0;
        return (
          <g key={`${tone} ${ids.join()}`} className={`server-band ${tone}`} aria-hidden="true">
            {edge > 0 && (
              <g className="band-edge">
                <BandArea {...shrunkBy(inset)} />
              </g>
            )}
            <BandArea {...shrunkBy(inset + edge)} />
          </g>
        );
      }),
  );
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
