import { groups as groupBy } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import type { Point, StageGeometry } from './geometry.js';
import type { LabelToPlace, PlacedLabel } from './labels/label-placement.js';
import { formatSvgPoints, unitVector } from './messages/message-lanes.js';
import {
  findBandTab,
  serverGroupOutlineOf,
  type BandTab,
  type ServerGroupOutline,
} from './server-band-shapes.js';
import type { ServerGroup } from './server-groups.js';

const EDGE_PX = 1.5;
const TAB_EM = { stemWidth: 0.6, cornerRadius: 0.5 } as const;
const BADGE_RADIUS_EM = 0.65;

/** Other bands lie this far inside the outlines of a partition, so that they do not cover them. */
const INSET_EM = 0.25;

interface Props {
  readonly groups: readonly Pick<ServerGroup, 'ids' | 'tone' | 'isSide' | 'isPlanned'>[];
  /** The sides of a partition that are not among the groups. */
  readonly unnamedSides?: readonly (readonly NodeId[])[];
  /** The stage's notes. A side's outline includes its note if the note is also near another side. */
  readonly notes?: readonly PlacedLabel<LabelToPlace>[];
  readonly geometry: StageGeometry;
}

/**
 * Draws a tinted band under each group of servers, and an outline around each side of a partition. Bands that may cross
 * have an edge too, because the tints are much alike. A group that a partition divides gets a band on each side,
 * because a band across the cut would suggest that its servers can reach each other.
 */
export function ServerGroupBackgrounds({ groups, unnamedSides = [], notes = [], geometry }: Props) {
  const sides = unnamedSides.map((ids) => ({ ids, tone: 'clear', isSide: true }));
  const sideOf = (id: NodeId): number => unnamedSides.findIndex((side) => side.includes(id));
  const bands = groups.flatMap((group) =>
    group.isPlanned ? group : groupBy(group.ids, sideOf).map(([, ids]) => ({ ...group, ids })),
  );
  return [sides, bands].flatMap((layer) =>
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
        const note = notes.find(
          ({ kind, owner }) => kind === 'group' && owner.ids.join() === ids.join(),
        );
        const tab =
          isSide && tone !== 'clear' && note ? findBandTab(ids, note.box, geometry) : null;
        return (
          <g key={`${tone} ${ids.join()}`} className={`server-band ${tone}`} aria-hidden="true">
            {edge > 0 && (
              <g className="band-edge">
                <BandArea {...shrunkBy(inset)} />
                {tab && <TabArea {...tab} margin={edge} em={geometry.em} />}
              </g>
            )}
            <BandArea {...shrunkBy(inset + edge)} />
            {tab && <TabArea {...tab} margin={0} em={geometry.em} />}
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

/** Draws the area behind a note and the stem that joins it to its band, both widened by `margin` px. */
function TabArea({
  box,
  stem,
  margin,
  em,
}: BandTab & { readonly margin: number; readonly em: number }) {
  return (
    <>
      <polygon points={formatSvgPoints(stem)} strokeWidth={TAB_EM.stemWidth * em + 2 * margin} />
      <rect
        x={box.x - margin}
        y={box.y - margin}
        width={box.width + 2 * margin}
        height={box.height + 2 * margin}
        rx={TAB_EM.cornerRadius * em + margin}
      />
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
