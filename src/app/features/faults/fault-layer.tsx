import { Fragment, useLayoutEffect } from 'react';
import { listNextEventChoices } from '../../../core/simulation/next-event-choices.js';
import { findPartitionGroups } from '../../../core/simulation/partition-groups.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { useAppState } from '../../ui/app-context.js';
import type { Box, StageGeometry, NodePlacement } from '../../diagrams/stage/geometry.js';
import { PartitionPreviewWalls } from './partition-preview.js';
import { layOutLinkQualityLabels, LinkQualityLabels } from './link-quality-labels.js';
import { ClickableNetworkLinks } from './clickable-links.js';
import { FrozenNodeMark } from './frozen-mark.js';
import { boxesCoveringWalls, PartitionWallLines } from './partition-wall-lines.js';
import { usePartitionWalls } from './use-partition-walls.js';
import { useFaultWords } from './words.js';

interface Props {
  readonly world: World;
  readonly geometry: StageGeometry;
}

interface LayerProps extends Props {
  /** Reports the boxes that must stay free. */
  readonly onTaken: (boxes: readonly Box[]) => void;
}

/** Links, faults and the targets of the current tool, drawn under the nodes. */
export function StageFaultLayer({ world, geometry, onTaken }: LayerProps) {
  const tool = useAppState((state) => state.tool);
  const groups = findPartitionGroups(world);
  const walls = usePartitionWalls(groups, geometry);
  const words = useFaultWords();
  const labels = layOutLinkQualityLabels(world, geometry, words);
  const labelBoxesJson = JSON.stringify(labels.map(({ box }) => box));
  useLayoutEffect(
    () => onTaken([...boxesCoveringWalls(walls), ...(JSON.parse(labelBoxesJson) as Box[])]),
    [walls, labelBoxesJson, onTaken],
  );
  const inDifferentGroups = (a: string, b: string) =>
    !groups.some((group) => group.includes(a) && group.includes(b));
  return (
    <>
      {tool?.name === 'by-hand' && <TimerTargets geometry={geometry} />}
      <ClickableNetworkLinks
        world={world}
        geometry={geometry}
        inDifferentGroups={inDifferentGroups}
      />
      <LinkQualityLabels labels={labels} />
      <PartitionWallLines walls={walls} />
      {tool?.name === 'partition' && (
        <PartitionPreviewWalls groups={tool.groups} geometry={geometry} />
      )}
    </>
  );
}

/** Marks frozen nodes and changed clock rates. Drawn over the nodes and over the halo of the selected one. */
export function FrozenAndClockRateMarks({ world, geometry }: Props) {
  return geometry.spots.map((spot) => {
    const server = findServer(world, spot.id);
    const rate = world.oddities.clocks[spot.id];
    return (
      <Fragment key={spot.id}>
        {server?.status === 'paused' && (
          <FrozenNodeMark server={server} spot={spot} geometry={geometry} />
        )}
        {rate !== undefined && <ClockRate rate={rate} spot={spot} geometry={geometry} />}
      </Fragment>
    );
  });
}

/** The rate of a fast or slow clock, at the bottom of its node's ring. */
function ClockRate({
  rate,
  spot,
  geometry: { ring, em },
}: Pick<Props, 'geometry'> & { readonly rate: number; readonly spot: NodePlacement }) {
  const words = useFaultWords();
  return (
    <g className="clock-rate" transform={`translate(${spot.x},${spot.y + ring})`}>
      <title>{words.node.clockAt(rate)}</title>
      <rect x={-1.2 * em} y={-0.6 * em} width={2.4 * em} height={1.2 * em} rx={0.6 * em} />
      <text dy="0.36em">{words.node.rate(rate)}</text>
    </g>
  );
}

/** Marks the nodes whose timer the user can fire in manual mode. */
function TimerTargets({ geometry }: Pick<Props, 'geometry'>) {
  const world = useAppState((state) => state.moment.world);
  const nodes = new Set(listNextEventChoices(world).timers.map(({ node }) => node));
  return geometry.spots
    .filter(({ id }) => nodes.has(id))
    .map(({ id, x, y }) => (
      <circle
        key={id}
        className="offered-node"
        cx={x}
        cy={y}
        r={geometry.outerRadius + 0.5 * geometry.em}
      />
    ));
}
