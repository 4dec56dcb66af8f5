import { Fragment, useLayoutEffect } from 'react';
import { findServer, type World } from '../../../core/simulation/world.js';
import type { Box, StageGeometry, NodePlacement } from '../../diagrams/stage/geometry.js';
import type { NetworkLinksProps } from '../../diagrams/stage/network-links.js';
import { layOutLinkQualityLabels, LinkQualityLabels } from './link-quality-labels.js';
import { ClickableNetworkLinks } from './clickable-links.js';
import { FrozenNodeMark } from './frozen-mark.js';
import { useFaultWords } from './words.js';

interface Props {
  readonly world: World;
  readonly geometry: StageGeometry;
}

interface LayerProps extends NetworkLinksProps {
  /** Reports the boxes that must stay free. */
  readonly onTaken: (boxes: readonly Box[]) => void;
}

/** Links and their faults, drawn under the nodes. */
export function StageFaultLayer({ world, geometry, sides, onTaken }: LayerProps) {
  const words = useFaultWords();
  const labels = layOutLinkQualityLabels(world, geometry, words);
  const labelBoxesJson = JSON.stringify(labels.map(({ box }) => box));
  useLayoutEffect(() => onTaken(JSON.parse(labelBoxesJson) as Box[]), [labelBoxesJson, onTaken]);
  return (
    <>
      <ClickableNetworkLinks world={world} geometry={geometry} sides={sides} />
      <LinkQualityLabels labels={labels} />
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
