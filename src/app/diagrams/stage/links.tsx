import { memo } from 'react';
import { linkName, type World } from '../../../core/simulation/world.js';
import type { Geometry, Spot } from './geometry.js';
import { axisBetween, laneBetween, pathTo, pointOn } from './lanes.js';

/**
 * The links, whole or cut, until the ones that can be pressed are loaded. From six nodes on, only cut ones are
 * shown, since the others would hide the nodes.
 */
export function Links({
  world: { cuts },
  geometry,
}: {
  readonly world: World;
  readonly geometry: Geometry;
}) {
  return (
    <g className="links" aria-hidden="true">
      {pairsOf(geometry).map(([a, b]) => {
        const there = cuts.includes(linkName(a.id, b.id));
        const back = cuts.includes(linkName(b.id, a.id));
        if (geometry.spots.length >= 6 && !there && !back) return null;
        return <LinkShape key={`${a.id}${b.id}`} {...{ geometry, a, b, there, back }} />;
      })}
    </g>
  );
}

/** Each pair of nodes, once. */
export function pairsOf({ spots }: Geometry): readonly (readonly [Spot, Spot])[] {
  return spots.flatMap((a, i) => spots.slice(i + 1).map((b) => [a, b] as const));
}

export const SLASHES = 'M-9,9L-1,-9M1,9L9,-9';

interface ShapeProps {
  readonly geometry: Geometry;
  readonly a: Spot;
  readonly b: Spot;
  /** True if messages from `a` to `b` are cut off, and those from `b` to `a`. */
  readonly there: boolean;
  readonly back: boolean;
  readonly slashed?: boolean;
  readonly broken?: boolean;
  readonly faint?: boolean;
  readonly selected?: boolean;
}

/** A link between two nodes, which can be cut in either direction. */
export const LinkShape = memo(function LinkShape(props: ShapeProps) {
  const { geometry, a, b, there, back } = props;
  const { slashed = true, broken = false, faint = false, selected = false } = props;
  const axis = axisBetween(geometry, a, b);
  const path = pathTo(axis, 1);
  const both = there && back;
  const middle = pointOn(axis, 0.5);
  return (
    <>
      <path className={`halo ${selected ? 'selected' : ''}`} d={path} />
      <path className={`link ${both || broken ? 'broken' : ''} ${faint ? 'faint' : ''}`} d={path} />
      {both && slashed && <Slashes {...middle} />}
      {there && !back && <OneWay geometry={geometry} from={a} to={b} />}
      {back && !there && <OneWay geometry={geometry} from={b} to={a} />}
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
  const turned = angle > 90 ? angle - 180 : angle < -90 ? angle + 180 : angle;
  return (
    <path className="slashes" d={SLASHES} transform={`translate(${x},${y}) rotate(${turned})`} />
  );
}

export const ARROW = 'M0,-5L10,0L0,5Z';

/** A link that is cut in one direction: a dotted path with slashes and an arrow. */
function OneWay({
  geometry,
  from,
  to,
}: {
  readonly geometry: Geometry;
  readonly from: Spot;
  readonly to: Spot;
}) {
  const lane = laneBetween(geometry, from, to);
  const end = pointOn(lane, 1);
  return (
    <>
      <path className="link broken one-way" d={pathTo(lane, 1)} />
      <path
        className="arrow"
        d={ARROW}
        transform={`translate(${end.x},${end.y}) rotate(${end.angle})`}
      />
      <Slashes {...pointOn(lane, 0.5)} />
    </>
  );
}
