import type { CausalChain } from '../../../../teaching/explain/causes/causal-chain.js';
import { useAppState } from '../../../ui/app-context.js';
import {
  findNodePlacement,
  type StageGeometry,
  type NodePlacement,
} from '../../../diagrams/stage/geometry.js';
import {
  unitVector,
  laneBetween,
  pointOnCircle,
  lanePathData,
  type MessageLane,
} from '../../../diagrams/stage/messages/message-lanes.js';
import { CAUSE_BADGE_WIDTH_PX, CauseNumberBadge } from './cause-number-badge.js';
import { nodesInChain, causeNumberOf, causeStepNodePairs } from './chain-queries.js';
import './causes.css';

/** The text size for which the number badges are designed. */
const BASE_TEXT_SIZE_PX = 14;

interface Props {
  readonly chain: CausalChain;
  readonly geometry: StageGeometry;
}

/**
 * Highlights the servers and links of the causes, under the rest of the cluster diagram. Past messages are not drawn,
 * because they would collide with the messages and labels of the current event.
 */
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

/** One direction of a link that messages of the causal chain used. */
interface MessagePath {
  readonly key: string;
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
      paths.set(key, { key, lane: laneBetween(geometry, a, b) });
    }
  }
  return [...paths.values()];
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
