import { select } from 'd3';
import { useLayoutEffect, useRef } from 'react';
import type { Trail } from '../../../teaching/explain/causal-chain.js';
import { legOf, type Flight } from '../../../teaching/explain/traffic.js';
import { useSlice } from '../../ui/app-context.js';
import { spotOf, type Geometry, type Spot } from '../../diagrams/stage/geometry.js';
import { drawShape, messageClass, type Form } from '../../diagrams/stage/glyphs.js';
import {
  direction,
  laneBetween,
  onRing,
  pathTo,
  pointOn,
  pointsTo,
  round,
  type Lane,
} from '../../diagrams/stage/lanes.js';
import { STEP_NUMBER, StepNumber } from './step-number.js';
import { nodesOf, numberOf, placesOf } from './steps.js';
import './causes.css';

/** The fraction of its path at which a past message is drawn. There, a request and its reply are side by side. */
const AT = 0.66;
/** The form of a message for each minimum path length, in em. */
const ROOM: readonly (readonly [length: number, form: Form])[] = [
  [9, 'whole'],
  [6, 'small'],
  [0, 'bead'],
];

/** The text size for which the number badges are designed. */
const DRAWN_FOR = 14;

interface Props {
  readonly trail: Trail;
  readonly geometry: Geometry;
}

/** The causes in the cluster diagram, under the nodes: the highlight, and the messages involved. */
export function LitStage({ trail, geometry }: Props) {
  const { reach, em } = geometry;
  const ways = waysOf(trail, geometry);
  return (
    <g className="lit-stage" aria-hidden="true">
      {nodesOf(trail).map((id) => {
        const spot = spotOf(geometry, id);
        return (
          spot && (
            <circle key={id} className="lit-node" cx={spot.x} cy={spot.y} r={reach + 0.5 * em} />
          )
        );
      })}
      {ways.map(({ key, lane }) => (
        <path key={key} className="lit-way" d={pathTo(lane, 1)} />
      ))}
      {ways.map(({ key, lane, flight }) => (
        <Past key={key} flight={flight} lane={lane} em={em} />
      ))}
    </g>
  );
}

/** The numbers of the steps on the rings of their nodes, on the side that faces the others. */
export function StepNumbers({ trail, geometry }: Props) {
  return nodesOf(trail).map((id) => {
    const spot = spotOf(geometry, id);
    const events = placesOf(trail)
      .filter(({ node }) => node === id)
      .map(({ step }) => step.event);
    return (
      spot && <Numbers key={id} events={events} trail={trail} spot={spot} geometry={geometry} />
    );
  });
}

/** A path on which causal messages travelled, with the newest of them. */
interface WayOn {
  readonly key: string;
  readonly flight: Flight;
  readonly lane: Lane;
}

function waysOf({ steps }: Trail, geometry: Geometry): readonly WayOn[] {
  const ways = new Map<string, WayOn>();
  for (const { leads } of steps) {
    for (const { way } of leads) {
      if (way.by !== 'message') continue;
      const { flight } = way;
      const key = `${flight.from}>${flight.to}`;
      const [a, b] = [spotOf(geometry, flight.from), spotOf(geometry, flight.to)];
      if (a === undefined || b === undefined) continue;
      const lane = ways.get(key)?.lane ?? laneBetween(geometry, a, b);
      ways.set(key, { key, flight, lane });
    }
  }
  return [...ways.values()];
}

function lengthOf({ from, to }: Lane): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/** A past message on this path. Messages still in flight are drawn by the diagram itself. */
function Past({
  flight,
  lane,
  em,
}: {
  readonly flight: Flight;
  readonly lane: Lane;
  readonly em: number;
}) {
  const group = useRef<SVGGElement>(null);
  const { exchange } = flight;
  const leg = legOf(exchange);
  const isUnderWay = useSlice(({ moment }) =>
    moment.world.exchanges.some((one) => legOf(one) === leg),
  );
  useLayoutEffect(() => {
    if (group.current === null || isUnderWay) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current)
      .append('g')
      .attr('class', messageClass(exchange));
    drawn.append('polyline').attr('class', 'trail').attr('points', pointsTo(lane, 1));
    const { x, y, angle } = pointOn(lane, AT);
    const place = drawn.append('g').attr('transform', `translate(${round(x)},${round(y)})`);
    const form = ROOM.find(([length]) => lengthOf(lane) >= length * em)?.[1] ?? 'bead';
    drawShape(place, exchange, form, em).turn(round(angle));
    return () => {
      drawn.remove();
    };
  }, [exchange, isUnderWay, lane, em]);
  return <g ref={group} className="past" />;
}

/** The numbers of a node's steps along its ring. The one at the playhead is filled. */
function Numbers({
  events,
  trail,
  spot,
  geometry: { ring, centre, em },
}: {
  readonly events: readonly number[];
  readonly trail: Trail;
  readonly spot: Spot;
  readonly geometry: Geometry;
}) {
  const now = useSlice((state) => state.moment.world.events);
  const inwards = direction(spot, centre);
  const middle = (Math.atan2(inwards.x, -inwards.y) * 180) / Math.PI;
  // Numbers are one width apart, or closer if they would not fit.
  const scale = em / DRAWN_FOR;
  const apart = Math.min((1.1 * STEP_NUMBER * scale * 180) / (Math.PI * ring), 360 / events.length);
  return events.map((event, i) => {
    const { x, y } = onRing(ring, middle + (i - (events.length - 1) / 2) * apart);
    return (
      <StepNumber
        key={event}
        number={numberOf(trail, event)}
        here={event === now}
        x={spot.x + x}
        y={spot.y + y}
        scale={scale}
      />
    );
  });
}
