import type { FaultWords } from '../../../i18n/en/faults.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import { textWidth } from '../../ui/text-width.js';
import { distance, type Box, type Geometry } from '../../diagrams/stage/geometry.js';
import { axisBetween, pointOn } from '../../diagrams/stage/lanes.js';
import { pairsOf } from '../../diagrams/stage/links.js';
import { qualityOf } from './link-words.js';

/* The label of a cut link is moved down, below the slashes. */
const [LETTER, LINE, BELOW] = [0.52, 1.1, 1.6];

/** Labels for the links that override the network's latency or loss, each with its box. */
export function labelsOf(world: World, geometry: Geometry, words: FaultWords): readonly Label[] {
  const { em } = geometry;
  return pairsOf(geometry).flatMap(([a, b]) => {
    const text = qualityOf(world, a.id, b.id, words);
    if (text === '') return [];
    const { x, y } = pointOn(axisBetween(geometry, a, b), 0.5);
    const isCut =
      world.cuts.includes(linkName(a.id, b.id)) && world.cuts.includes(linkName(b.id, a.id));
    const [width, height] = [textWidth(text) * LETTER * em, LINE * em];
    const top = y - height / 2 + (isCut ? BELOW * em : 0);
    return [{ text, box: offDiscs({ x: x - width / 2, y: top, width, height }, geometry) }];
  });
}

/** Vertical offsets to try, in order of preference. */
const SHIFTS = [0, -1.25, 1.25, -2.5, 2.5];

/** Moves a box off the discs, for links that are short or pass behind a node. */
function offDiscs(box: Box, { spots, disc, em }: Geometry): Box {
  const places = SHIFTS.map((shift) => ({ ...box, y: box.y + shift * em }));
  return places.find((place) => spots.every((spot) => distance(place, spot) >= disc)) ?? box;
}

interface Label {
  readonly text: string;
  readonly box: Box;
}

/** Drawn over the links and under the messages, which avoid them. */
export function LinkLabels({ labels }: { readonly labels: readonly Label[] }) {
  return labels.map(({ text, box: { x, y, width, height } }) => (
    <text key={`${x} ${y}`} className="quality" x={x + width / 2} y={y + 0.78 * height}>
      {text}
    </text>
  ));
}
