import { Fragment, useLayoutEffect } from 'react';
import { choicesOf } from '../../../core/simulation/choices.js';
import { groupsOf } from '../../../core/simulation/groups.js';
import { serverOf, type World } from '../../../core/simulation/world.js';
import { useSlice } from '../../ui/app-context.js';
import type { Box, Geometry, Spot } from '../../diagrams/stage/geometry.js';
import { WallsToBe } from './chosen-groups.js';
import { labelsOf, LinkLabels } from './link-labels.js';
import { PressableLinks } from './links.js';
import { Still } from './frozen-mark.js';
import { boxesAlong, WallLines } from './wall-line.js';
import { useWalls } from './use-walls.js';
import { useFaultWords } from './words.js';

interface Props {
  readonly world: World;
  readonly geometry: Geometry;
}

interface LayerProps extends Props {
  /** Reports the boxes that must stay free. */
  readonly onTaken: (boxes: readonly Box[]) => void;
}

/** Links, faults and the targets of the current tool, drawn under the nodes. */
export function FaultLayer({ world, geometry, onTaken }: LayerProps) {
  const tool = useSlice((state) => state.tool);
  const groups = groupsOf(world);
  const walls = useWalls(groups, geometry);
  const words = useFaultWords();
  const labels = labelsOf(world, geometry, words);
  const taken = JSON.stringify(labels.map(({ box }) => box));
  useLayoutEffect(
    () => onTaken([...boxesAlong(walls), ...(JSON.parse(taken) as Box[])]),
    [walls, taken, onTaken],
  );
  const isParted = (a: string, b: string) =>
    !groups.some((group) => group.includes(a) && group.includes(b));
  return (
    <>
      {tool?.name === 'by-hand' && <Offered geometry={geometry} />}
      <PressableLinks world={world} geometry={geometry} isParted={isParted} />
      <LinkLabels labels={labels} />
      <WallLines walls={walls} />
      {tool?.name === 'partition' && <WallsToBe groups={tool.groups} geometry={geometry} />}
    </>
  );
}

/** Marks frozen nodes and changed clock rates. Drawn over the nodes and over the halo of the selected one. */
export function OddRings({ world, geometry }: Props) {
  return geometry.spots.map((spot) => {
    const server = serverOf(world, spot.id);
    const rate = world.oddities.clocks[spot.id];
    return (
      <Fragment key={spot.id}>
        {server?.status === 'paused' && <Still server={server} spot={spot} geometry={geometry} />}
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
}: Pick<Props, 'geometry'> & { readonly rate: number; readonly spot: Spot }) {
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
function Offered({ geometry }: Pick<Props, 'geometry'>) {
  const world = useSlice((state) => state.moment.world);
  const nodes = new Set(choicesOf(world).timers.map(({ node }) => node));
  return geometry.spots
    .filter(({ id }) => nodes.has(id))
    .map(({ id, x, y }) => (
      <circle
        key={id}
        className="offered-node"
        cx={x}
        cy={y}
        r={geometry.reach + 0.5 * geometry.em}
      />
    ));
}
