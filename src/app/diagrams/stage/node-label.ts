import type { Box, Geometry, Point, Seat, Spot } from './geometry.js';

/** Text that starts or ends at a point. */
export interface Start extends Point {
  readonly anchor: 'start' | 'end';
}

/** The places of the lines about a node, in px. */
export interface Lines {
  /** The space that they take. */
  readonly box: Box;
  /** The middle of the role's shape, the start of the text beside it, and the middle of a sign after that text. */
  readonly mark: Point;
  readonly first: Start;
  readonly last: Point;
  /** The remaining time: beside the role's shape, or below it if the role has a name. */
  readonly timer: Start;
  /** Space for a client or for ballots, beside the lines. */
  readonly rest: Box & Pick<Seat, 'anchor'>;
  readonly restFrom: 'top' | 'bottom';
}

/* In em: line height, the shape of a role, and the width of a three-digit number with its unit after such a shape. */
const LINE = 1.3;
const MARK = 1.45;
const NUMBER = 5.1;
/** Space between the lines and their neighbours. */
const AIR = 0.15;

/** The lines of a node's label, or null if it has none. The lines nearest to the node are always present. */
export function linesOf(spot: Spot, { em, level }: Geometry): Lines | null {
  const { seat } = spot;
  if (seat === null || level === null) return null;
  const height = (level.names ? 2 * LINE : LINE) * em;
  const isAbove = seat.y + seat.height < spot.y;
  const top = isAbove ? seat.y + seat.height - height : seat.y;
  const anchor = seat.anchor === 'end' ? 'end' : 'start';
  const [x, step] =
    anchor === 'end'
      ? [seat.x + seat.width, -em]
      : [seat.anchor === 'start' ? seat.x : seat.x + (seat.width - NUMBER * em) / 2, em];
  const first = { x: x + MARK * step, y: top + em, anchor } as const;
  const width = level.names ? seat.width : NUMBER * em;
  return {
    box: { x: anchor === 'end' ? x - width : x, y: top, width, height },
    mark: { x: x + 0.62 * step, y: top + 0.64 * em },
    first,
    last: { x: x + (NUMBER - 0.32) * step, y: top + 0.64 * em },
    timer: level.names ? { x, y: first.y + LINE * em, anchor } : first,
    rest: {
      ...seat,
      y: isAbove ? seat.y : seat.y + height + AIR * em,
      height: seat.height - height - AIR * em,
    },
    restFrom: isAbove ? 'bottom' : 'top',
  };
}

/** Places a box as close to the lines as possible. */
export function inRest(
  { rest, restFrom }: Lines,
  { width, height }: Pick<Box, 'width' | 'height'>,
): Box {
  const free = { x: rest.width - width, y: rest.height - height };
  return {
    x: rest.x + { start: 0, middle: free.x / 2, end: free.x }[rest.anchor],
    y: rest.y + (restFrom === 'top' ? 0 : free.y),
    width,
    height,
  };
}

/** The position and alignment of text at a given height. */
export function textBy({ rest: { x, width, anchor } }: Lines, y: number) {
  return { x: x + { start: 0, middle: width / 2, end: width }[anchor], y, textAnchor: anchor };
}
