import { select } from 'd3';
import { useLayoutEffect, useRef } from 'react';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import { messageKeyOf, type MessageFlight } from '../../../teaching/explain/message-flights.js';
import { useAppState } from '../../ui/app-context.js';
import {
  findNodePlacement,
  type StageGeometry,
  type NodePlacement,
} from '../../diagrams/stage/geometry.js';
import {
  drawMessageWithArrow,
  messageClassNames,
} from '../../diagrams/stage/messages/draw-message-shapes.js';
import { chooseGlyphToFitLane } from '../../diagrams/stage/messages/messages-in-flight.js';
import {
  unitVector,
  laneBetween,
  pointOnCircle,
  lanePathData,
  pointOnLane,
  lanePolylinePoints,
  roundToTenth,
  type MessageLane,
} from '../../diagrams/stage/messages/message-lanes.js';
import { CAUSE_BADGE_WIDTH_PX, CauseNumberBadge } from './cause-number-badge.js';
import { nodesInChain, causeNumberOf, causeStepNodePairs } from './chain-queries.js';
import './causes.css';

/** The fraction of its path at which a past message is drawn. There, a request and its reply are side by side. */
const PAST_MESSAGE_PROGRESS = 0.66;

/** The text size for which the number badges are designed. */
const BASE_TEXT_SIZE_PX = 14;

interface Props {
  readonly chain: CausalChain;
  readonly geometry: StageGeometry;
}

/** The causes in the cluster diagram, under the nodes: the highlight, and the messages involved. */
export function StageCauseHighlights({ chain, geometry }: Props) {
  const { outerRadius, em } = geometry;
  const paths = messagePaths(chain, geometry);
  return (
    <g className="lit-stage" aria-hidden="true">
      {nodesInChain(chain).map((id) => {
        const spot = findNodePlacement(geometry, id);
        return (
          spot && (
            <circle
              key={id}
              className="lit-node"
              cx={spot.x}
              cy={spot.y}
              r={outerRadius + 0.5 * em}
            />
          )
        );
      })}
      {paths.map(({ key, lane }) => (
        <path key={key} className="lit-way" d={lanePathData(lane, 1)} />
      ))}
      {paths.map(({ key, lane, flight }) => (
        <PastMessage key={key} flight={flight} lane={lane} geometry={geometry} />
      ))}
    </g>
  );
}

/** Draws the number of each cause on its node's ring, on the side that faces the centre of the cluster. */
export function StageCauseNumbers({ chain, geometry }: Props) {
  return nodesInChain(chain).map((id) => {
    const spot = findNodePlacement(geometry, id);
    const events = causeStepNodePairs(chain)
      .filter(({ node }) => node === id)
      .map(({ step }) => step.event);
    return (
      spot && (
        <NodeCauseNumbers key={id} events={events} chain={chain} spot={spot} geometry={geometry} />
      )
    );
  });
}

/** One direction of a link that messages of the causal chain used, with the newest such message. */
interface MessagePath {
  readonly key: string;
  readonly flight: MessageFlight;
  readonly lane: MessageLane;
}

function messagePaths({ steps }: CausalChain, geometry: StageGeometry): readonly MessagePath[] {
  const paths = new Map<string, MessagePath>();
  for (const { leads } of steps) {
    for (const { way } of leads) {
      if (way.by !== 'message') continue;
      const { flight } = way;
      const key = `${flight.from}>${flight.to}`;
      const a = findNodePlacement(geometry, flight.from);
      const b = findNodePlacement(geometry, flight.to);
      if (a === undefined || b === undefined) continue;
      const lane = paths.get(key)?.lane ?? laneBetween(geometry, a, b);
      paths.set(key, { key, flight, lane });
    }
  }
  return [...paths.values()];
}

/** A past message on this path. Messages still in flight are drawn by the diagram itself. */
function PastMessage({
  flight,
  lane,
  geometry,
}: {
  readonly flight: MessageFlight;
  readonly lane: MessageLane;
  readonly geometry: StageGeometry;
}) {
  const group = useRef<SVGGElement>(null);
  const { exchange } = flight;
  const messageKey = messageKeyOf(exchange);
  const isInFlight = useAppState(({ moment }) =>
    moment.world.exchanges.some((one) => messageKeyOf(one) === messageKey),
  );
  useLayoutEffect(() => {
    if (group.current === null || isInFlight) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current)
      .append('g')
      .attr('class', messageClassNames(exchange));
    drawn.append('polyline').attr('class', 'trail').attr('points', lanePolylinePoints(lane, 1));
    const { x, y, angle } = pointOnLane(lane, PAST_MESSAGE_PROGRESS);
    const marker = drawn
      .append('g')
      .attr('transform', `translate(${roundToTenth(x)},${roundToTenth(y)})`);
    const glyph = chooseGlyphToFitLane(exchange, lane, geometry);
    drawMessageWithArrow(marker, exchange, glyph, geometry.em)(roundToTenth(angle));
    return () => {
      drawn.remove();
    };
  }, [exchange, isInFlight, lane, geometry]);
  return <g ref={group} className="past" />;
}

/** The numbers of a node's steps along its ring. The one at the playhead is filled. */
function NodeCauseNumbers({
  events,
  chain,
  spot,
  geometry: { ring, centre, em },
}: {
  readonly events: readonly number[];
  readonly chain: CausalChain;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
}) {
  const currentEvent = useAppState((state) => state.moment.world.events);
  const inwards = unitVector(spot, centre);
  const middleDegrees = (Math.atan2(inwards.x, -inwards.y) * 180) / Math.PI;
  // Numbers are one width apart, or closer if they would not fit.
  const scale = em / BASE_TEXT_SIZE_PX;
  const spacingDegrees = Math.min(
    (1.1 * CAUSE_BADGE_WIDTH_PX * scale * 180) / (Math.PI * ring),
    360 / events.length,
  );
  return events.map((event, i) => {
    const { x, y } = pointOnCircle(
      ring,
      middleDegrees + (i - (events.length - 1) / 2) * spacingDegrees,
    );
    return (
      <CauseNumberBadge
        key={event}
        number={causeNumberOf(chain, event)}
        isCurrent={event === currentEvent}
        x={spot.x + x}
        y={spot.y + y}
        scale={scale}
      />
    );
  });
}
