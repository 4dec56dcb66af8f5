import { memo } from 'react';
import { isServerRunning } from '../../../core/server/raft-server.js';
import { findPartitionGroups } from '../../../core/simulation/partition-groups.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import {
  MAX_CAPTIONED_SERVERS,
  nodePairs,
  type StageGeometry,
  type NodePlacement,
  type Point,
} from './geometry.js';
import { linkFaultOf, wavePathData, type LinkFault } from './link-faults.js';
import {
  linkCurveBetween,
  laneBetween,
  laneLength,
  lanePathData,
  pointOnLane,
  type MessageLane,
} from './messages/message-lanes.js';

export interface NetworkLinksProps {
  readonly world: World;
  readonly geometry: StageGeometry;
  /** The cuts before the highlighted event. The links that it healed are the subject. */
  readonly earlierCuts?: readonly string[] | undefined;
}

interface LinkAppearance {
  readonly a: NodePlacement;
  readonly b: NodePlacement;
  /** True if the link is cut from `a` to `b`. `back` is the opposite direction. */
  readonly there: boolean;
  readonly back: boolean;
  readonly faultThere: LinkFault | null;
  readonly faultBack: LinkFault | null;
  /** True if the server at either end is not running. */
  readonly isIdle: boolean;
  /** True if the link runs between the sides of a partition, whose outlines already show the cut. */
  readonly isBetweenSides: boolean;
  readonly isJustHealed: boolean;
}

/** The link between each two servers of the run. */
export function networkLinksOf({
  world,
  geometry,
  earlierCuts = [],
}: NetworkLinksProps): readonly LinkAppearance[] {
  // If only one link is cut, always draw that link, to show what happened. `cuts` lists each direction separately,
  // hence the 2.
  const isSingleLink = world.cuts.length <= 2;
  const groups = isSingleLink ? null : findPartitionGroups(world);
  return nodePairs(geometry).flatMap(([a, b]) => {
    const ends = world.servers.filter(({ id }) => id === a.id || id === b.id);
    if (ends.length < 2) return [];
    const crossesPartition = groups?.some((group) => group.includes(a.id) !== group.includes(b.id));
    return {
      a,
      b,
      there: world.cuts.includes(linkName(a.id, b.id)),
      back: world.cuts.includes(linkName(b.id, a.id)),
      faultThere: linkFaultOf(world, a.id, b.id),
      faultBack: linkFaultOf(world, b.id, a.id),
      isIdle: !ends.every(isServerRunning),
      isBetweenSides: crossesPartition === true,
      isJustHealed: [linkName(a.id, b.id), linkName(b.id, a.id)].some(
        (name) => earlierCuts.includes(name) && !world.cuts.includes(name),
      ),
    };
  });
}

export const linksClassName = ({ spots }: StageGeometry): string =>
  spots.length > MAX_CAPTIONED_SERVERS ? 'links many' : 'links';

/** Draws non-interactive links, as a placeholder until the code for clickable links has loaded. */
export function StaticNetworkLinks(props: NetworkLinksProps) {
  return (
    <g className={linksClassName(props.geometry)} aria-hidden="true">
      {networkLinksOf(props).map((link) => (
        <NetworkLinkLine key={`${link.a.id}${link.b.id}`} geometry={props.geometry} {...link} />
      ))}
    </g>
  );
}

/**
 * The minimum link length for drawing a fault as waves or gaps on the link itself. A shorter link gets arrows, because
 * the pattern would go unnoticed.
 */
const MIN_PATTERN_EM = 1.2;

interface ShapeProps extends LinkAppearance {
  readonly geometry: StageGeometry;
  readonly selected?: boolean;
}

/**
 * Draws the link between two nodes. If the two directions differ, each cut or faulty direction is drawn as an arrow
 * beside the link.
 */
export const NetworkLinkLine = memo(function NetworkLinkLine(props: ShapeProps) {
  const { geometry, a, b, isIdle, isBetweenSides, isJustHealed, selected = false } = props;
  const { em } = geometry;
  const axis = linkCurveBetween(geometry, a, b);
  const path = lanePathData(axis, 1);
  const there = props.there ? 'cut' : props.faultThere;
  const back = props.back ? 'cut' : props.faultBack;
  const fitsOnLink = there === 'cut' || laneLength(axis) >= MIN_PATTERN_EM * em;
  const both = there === back && fitsOnLink ? there : null;
  return (
    <g className={isBetweenSides && !selected ? 'between-sides' : undefined}>
      <path
        className={`halo ${selected ? 'selected' : ''} ${isJustHealed ? 'healed' : ''}`}
        d={path}
      />
      {both ? (
        <FaultyLinkLine lane={axis} fault={both} em={em} />
      ) : (
        <>
          <path className={`link ${isIdle ? 'idle' : ''}`} d={path} />
          {there && (
            <FaultyLinkLine lane={laneBetween(geometry, a, b)} fault={there} em={em} isOneWay />
          )}
          {back && (
            <FaultyLinkLine lane={laneBetween(geometry, b, a)} fault={back} em={em} isOneWay />
          )}
        </>
      )}
    </g>
  );
});

function Slashes({ x, y, angle }: Point & { readonly angle: number }) {
  const uprightAngle = Math.abs(angle) > 90 ? angle - Math.sign(angle) * 180 : angle;
  return (
    <path
      className="slashes"
      d="M-9,9L-1,-9M1,9L9,-9"
      transform={`translate(${x},${y}) rotate(${uprightAngle})`}
    />
  );
}

export interface FaultyLinkLineProps {
  readonly lane: MessageLane;
  readonly fault: LinkFault | 'cut';
  readonly em: number;
  readonly isOneWay?: boolean;
}

/** Draws a faulty link. A cut link is dotted and crossed by slashes, a slow link is wavy, and a lossy link has gaps. */
export function FaultyLinkLine({ lane, fault, em, isOneWay = false }: FaultyLinkLineProps): Markup {
  const end = pointOnLane(lane, 1);
  return (
    <>
      <path
        className={fault === 'cut' ? 'link broken' : `link faulty ${fault}`}
        d={fault.includes('slow') ? wavePathData(lane, em) : lanePathData(lane, 1)}
      />
      {isOneWay && (
        <path
          className="link-arrow"
          d="M-3,-4.5L6,0L-3,4.5Z"
          transform={`translate(${end.x},${end.y}) rotate(${end.angle})`}
        />
      )}
      {fault === 'cut' && <Slashes {...pointOnLane(lane, 0.5)} />}
    </>
  );
}
