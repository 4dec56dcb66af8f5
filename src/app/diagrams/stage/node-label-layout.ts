import type { Box, StageGeometry, Point, NodeLabelBox, NodePlacement } from './geometry.js';

/** Text that starts or ends at a point. */
export interface AnchoredTextPosition extends Point {
  readonly anchor: 'start' | 'end';
}

/** The places of the lines about a node, in px. */
export interface NodeLabelLayout {
  /** The space that they take. */
  readonly box: Box;
  /** The middle of the role's shape, the start of the text beside it, and the middle of a sign after that text. */
  readonly roleIcon: Point;
  readonly textStart: AnchoredTextPosition;
  readonly trailingIcon: Point;
  /** The remaining time: beside the role's shape, or below it if the role has a name. */
  readonly timer: AnchoredTextPosition;
  /** Space for a client or for ballots, beside the lines. */
  readonly spareArea: Box & Pick<NodeLabelBox, 'anchor'>;
  readonly spareAreaAlign: 'top' | 'bottom';
}

/* In em: line height, the shape of a role, and the width of a three-digit number with its unit after such a shape. */
const LINE_HEIGHT_EM = 1.3;
const ROLE_ICON_EM = 1.45;
const TIMER_WIDTH_EM = 5.1;
/** Space between the lines and their neighbours. */
const PADDING_EM = 0.15;

/** The lines of a node's label, or null if it has none. The lines nearest to the node are always present. */
export function layOutNodeLabel(
  spot: NodePlacement,
  { em, level }: StageGeometry,
): NodeLabelLayout | null {
  const { labelBox } = spot;
  if (labelBox === null || level === null) return null;
  const height = (level.names ? 2 * LINE_HEIGHT_EM : LINE_HEIGHT_EM) * em;
  const isAbove = labelBox.y + labelBox.height < spot.y;
  const top = isAbove ? labelBox.y + labelBox.height - height : labelBox.y;
  const anchor = labelBox.anchor === 'end' ? 'end' : 'start';
  const [x, step] =
    anchor === 'end'
      ? [labelBox.x + labelBox.width, -em]
      : [
          labelBox.anchor === 'start'
            ? labelBox.x
            : labelBox.x + (labelBox.width - TIMER_WIDTH_EM * em) / 2,
          em,
        ];
  const textStart = { x: x + ROLE_ICON_EM * step, y: top + em, anchor } as const;
  const width = level.names ? labelBox.width : TIMER_WIDTH_EM * em;
  return {
    box: { x: anchor === 'end' ? x - width : x, y: top, width, height },
    roleIcon: { x: x + 0.62 * step, y: top + 0.64 * em },
    textStart,
    trailingIcon: { x: x + (TIMER_WIDTH_EM - 0.32) * step, y: top + 0.64 * em },
    timer: level.names ? { x, y: textStart.y + LINE_HEIGHT_EM * em, anchor } : textStart,
    spareArea: {
      ...labelBox,
      y: isAbove ? labelBox.y : labelBox.y + height + PADDING_EM * em,
      height: labelBox.height - height - PADDING_EM * em,
    },
    spareAreaAlign: isAbove ? 'bottom' : 'top',
  };
}

/** Places a box as close to the lines as possible. */
export function placeInSpareArea(
  { spareArea, spareAreaAlign }: NodeLabelLayout,
  { width, height }: Pick<Box, 'width' | 'height'>,
): Box {
  const free = { x: spareArea.width - width, y: spareArea.height - height };
  return {
    x: spareArea.x + { start: 0, middle: free.x / 2, end: free.x }[spareArea.anchor],
    y: spareArea.y + (spareAreaAlign === 'top' ? 0 : free.y),
    width,
    height,
  };
}

/** The position and alignment of text at a given height. */
export function spareAreaTextProps(
  { spareArea: { x, width, anchor } }: NodeLabelLayout,
  y: number,
) {
  return { x: x + { start: 0, middle: width / 2, end: width }[anchor], y, textAnchor: anchor };
}
