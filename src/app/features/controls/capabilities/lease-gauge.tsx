import { useEffect, useRef } from 'react';
import { leaderQuorumContact } from '../../../../teaching/explain/members/leader-quorum-contact.js';
import { findServer } from '../../../../core/simulation/world.js';
import type { Playhead } from '../../../store/state/playhead.js';
import { useApp, useWords } from '../../../ui/app-context.js';
import { TEXT_UPDATE_INTERVAL_MS, skipUnchangedWrites } from '../../../ui/frame-loop.js';
import { CROWN_PATH } from '../../../ui/icons.js';
import type { CaptionLayout } from '../../../diagrams/stage/caption-layout.js';
import { MultilineNodeStatus } from '../../../diagrams/stage/node-disc.js';
import type { Point } from '../../../diagrams/stage/geometry.js';
import { formatSvgPoints, roundToTenth } from '../../../diagrams/stage/messages/message-lanes.js';

const [CROWN_TOP, CROWN_BOTTOM] = [-7, 6.5];
/** The corners of `CROWN_PATH`. */
const CROWN_CORNERS: readonly Point[] = [
  { x: -9, y: CROWN_BOTTOM },
  ...[-5, 0.5, CROWN_TOP, 0.5, -5].map((y, i) => ({ x: 4.5 * i - 9, y })),
  { x: 9, y: CROWN_BOTTOM },
];

/** The part of the crown below a height. */
function crownBelow(level: number): readonly Point[] {
  return CROWN_CORNERS.flatMap((a, i) => {
    const b = CROWN_CORNERS[i + 1] ?? a;
    const crossing = { x: a.x + ((b.x - a.x) * (level - a.y)) / (b.y - a.y), y: level };
    const [isStartBelow, isEndBelow] = [a.y >= level, b.y >= level];
    return [...(isStartBelow ? [a] : []), ...(isStartBelow === isEndBelow ? [] : [crossing])];
  });
}

function contactAt({ moment: { world }, time }: Playhead, id: string) {
  const node = findServer(world, id)?.node;
  return node === undefined ? null : leaderQuorumContact(world, node, time);
}

/**
 * Draws the leader's crown as a gauge of the time left in its lease or CheckQuorum timeout. The gauge drains until a
 * majority replies.
 */
export function LeaderCrownGauge({
  id,
  isEmpty,
}: {
  readonly id: string;
  readonly isEmpty: boolean;
}) {
  const { frames } = useApp();
  const filling = useRef<SVGPolygonElement>(null);
  useEffect(() => {
    const drawLevel = skipUnchangedWrites((level: number) =>
      filling.current?.setAttribute('points', formatSvgPoints(crownBelow(level))),
    );
    return frames.add((playhead) => {
      const contact = isEmpty ? null : contactAt(playhead, id);
      const { left = 0, of = 1 } = contact?.lease ?? contact?.stepDownTimeout ?? {};
      drawLevel(roundToTenth(CROWN_BOTTOM + ((CROWN_TOP - CROWN_BOTTOM) * left) / of));
    }, TEXT_UPDATE_INTERVAL_MS);
  }, [frames, id, isEmpty]);
  return (
    <g className="gauge">
      <polygon ref={filling} />
      <path d={CROWN_PATH} />
    </g>
  );
}

/**
 * Shows the remaining time of a leader's lease. This text replaces the heartbeat countdown, so the caption needs no
 * extra room.
 */
export function LeaseCountdownText({
  id,
  lines,
}: {
  readonly id: string;
  readonly lines: CaptionLayout;
}) {
  const words = useWords().capabilityLabels;
  const { raftarium } = useApp();
  const text = () =>
    words.lease(Math.ceil(contactAt(raftarium.visiblePlayhead(), id)?.lease?.left ?? 0));
  return (
    <tspan className="lease">
      <MultilineNodeStatus text={text} lines={lines} />
    </tspan>
  );
}
