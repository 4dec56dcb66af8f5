import type { FaultWords } from '../../../i18n/en/fault-controls.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import { textWidthInChars } from '../../ui/text-width.js';
import { distanceToBox, type Box, type StageGeometry } from '../../diagrams/stage/geometry.js';
import { linkCurveBetween, pointOnLane } from '../../diagrams/stage/message-lanes.js';
import { nodePairs } from '../../diagrams/stage/network-links.js';
import { describeLinkQuality } from './describe-link.js';

/* The label of a cut link is moved down, below the slashes. */
const [CHAR_WIDTH_EM, LINE_HEIGHT_EM, CUT_OFFSET_EM] = [0.52, 1.1, 1.6];

/** Labels for the links that override the network's latency or loss, each with its box. */
export function layOutLinkQualityLabels(
  world: World,
  geometry: StageGeometry,
  words: FaultWords,
): readonly Label[] {
  const { em } = geometry;
  return nodePairs(geometry).flatMap(([a, b]) => {
    const text = describeLinkQuality(world, a.id, b.id, words);
    if (text === '') return [];
    const { x, y } = pointOnLane(linkCurveBetween(geometry, a, b), 0.5);
    const isCut =
      world.cuts.includes(linkName(a.id, b.id)) && world.cuts.includes(linkName(b.id, a.id));
    const [width, height] = [textWidthInChars(text) * CHAR_WIDTH_EM * em, LINE_HEIGHT_EM * em];
    const top = y - height / 2 + (isCut ? CUT_OFFSET_EM * em : 0);
    return [{ text, box: avoidNodes({ x: x - width / 2, y: top, width, height }, geometry) }];
  });
}

/** Vertical offsets to try, in order of preference. */
const LABEL_SHIFTS_EM = [0, -1.25, 1.25, -2.5, 2.5];

/** Moves a box off the discs, for links that are short or pass behind a node. */
function avoidNodes(box: Box, { spots, disc, em }: StageGeometry): Box {
  const candidates = LABEL_SHIFTS_EM.map((shift) => ({ ...box, y: box.y + shift * em }));
  return (
    candidates.find((candidate) => spots.every((spot) => distanceToBox(candidate, spot) >= disc)) ??
    box
  );
}

interface Label {
  readonly text: string;
  readonly box: Box;
}

/** Drawn over the links and under the messages, which avoid them. */
export function LinkQualityLabels({ labels }: { readonly labels: readonly Label[] }) {
  return labels.map(({ text, box: { x, y, width, height } }) => (
    <text key={`${x} ${y}`} className="quality" x={x + width / 2} y={y + 0.78 * height}>
      {text}
    </text>
  ));
}
