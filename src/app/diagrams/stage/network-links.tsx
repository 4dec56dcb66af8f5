import { memo } from 'react';
import { followersOf } from '../../../core/raft/quorum.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import type { StageGeometry, NodePlacement } from './geometry.js';
import { linkCurveBetween, laneBetween, lanePathData, pointOnLane } from './message-lanes.js';

/**
 * From four servers on, links across the ring would hide the rest. So a link between two followers that are not
 * neighbours is only drawn while it is used or cut, or while one of its ends is selected.
 */
export function isLinkDrawn(
  { servers, cuts, exchanges }: World,
  [a, b]: readonly [string, string],
  selected: string | null,
): boolean {
  const ends = servers.filter(({ id }) => id === a || id === b);
  const [first, second] = ends.map((end) => servers.indexOf(end));
  if (first === undefined || second === undefined) return false;
  const isEnd = (id: string | null) => id === a || id === b;
  return (
    [1, servers.length - 1].includes(second - first) ||
    isEnd(selected) ||
    ends.some(({ node }) => (node.leadership ?? node.candidacy) && followersOf(node).some(isEnd)) ||
    cuts.includes(linkName(a, b)) ||
    cuts.includes(linkName(b, a)) ||
    exchanges.some(({ from, to }) => isEnd(from) && isEnd(to))
  );
}

/** The links, whole or cut, until the ones that can be pressed are loaded. */
export function StaticNetworkLinks({
  world,
  geometry,
}: {
  readonly world: World;
  readonly geometry: StageGeometry;
}) {
  return (
    <g className="links" aria-hidden="true">
      {nodePairs(geometry).map(([a, b]) => {
        const there = world.cuts.includes(linkName(a.id, b.id));
        const back = world.cuts.includes(linkName(b.id, a.id));
        if (!isLinkDrawn(world, [a.id, b.id], null)) return null;
        return <NetworkLinkLine key={`${a.id}${b.id}`} {...{ geometry, a, b, there, back }} />;
      })}
    </g>
  );
}

/** Each pair of nodes, once. */
export function nodePairs({
  spots,
}: StageGeometry): readonly (readonly [NodePlacement, NodePlacement])[] {
  return spots.flatMap((a, i) => spots.slice(i + 1).map((b) => [a, b] as const));
}

export const CUT_SLASHES_PATH = 'M-9,9L-1,-9M1,9L9,-9';

interface ShapeProps {
  readonly geometry: StageGeometry;
  readonly a: NodePlacement;
  readonly b: NodePlacement;
  /** True if messages from `a` to `b` are cut off, and those from `b` to `a`. */
  readonly there: boolean;
  readonly back: boolean;
  readonly slashed?: boolean;
  readonly broken?: boolean;
  readonly faint?: boolean;
  readonly selected?: boolean;
}

/** A link between two nodes, which can be cut in either direction. */
export const NetworkLinkLine = memo(function NetworkLinkLine(props: ShapeProps) {
  const { geometry, a, b, there, back } = props;
  const { slashed = true, broken = false, faint = false, selected = false } = props;
  const axis = linkCurveBetween(geometry, a, b);
  const path = lanePathData(axis, 1);
  const isCutBothWays = there && back;
  const middle = pointOnLane(axis, 0.5);
  return (
    <>
      <path className={`halo ${selected ? 'selected' : ''}`} d={path} />
      <path
        className={`link ${isCutBothWays || broken ? 'broken' : ''} ${faint ? 'faint' : ''}`}
        d={path}
      />
      {isCutBothWays && slashed && <Slashes {...middle} />}
      {there && !back && <OneWayCut geometry={geometry} from={a} to={b} />}
      {back && !there && <OneWayCut geometry={geometry} from={b} to={a} />}
    </>
  );
});

function Slashes({
  x,
  y,
  angle,
}: {
  readonly x: number;
  readonly y: number;
  readonly angle: number;
}) {
  // Text must not be upside down.
  const uprightAngle = angle > 90 ? angle - 180 : angle < -90 ? angle + 180 : angle;
  return (
    <path
      className="slashes"
      d={CUT_SLASHES_PATH}
      transform={`translate(${x},${y}) rotate(${uprightAngle})`}
    />
  );
}

export const ARROWHEAD_PATH = 'M0,-5L10,0L0,5Z';

/** A link that is cut in one direction: a dotted path with slashes and an arrow. */
function OneWayCut({
  geometry,
  from,
  to,
}: {
  readonly geometry: StageGeometry;
  readonly from: NodePlacement;
  readonly to: NodePlacement;
}) {
  const lane = laneBetween(geometry, from, to);
  const end = pointOnLane(lane, 1);
  return (
    <>
      <path className="link broken one-way" d={lanePathData(lane, 1)} />
      <path
        className="arrow"
        d={ARROWHEAD_PATH}
        transform={`translate(${end.x},${end.y}) rotate(${end.angle})`}
      />
      <Slashes {...pointOnLane(lane, 0.5)} />
    </>
  );
}
