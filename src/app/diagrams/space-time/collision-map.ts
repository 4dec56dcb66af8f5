import { pairs, range } from 'd3';
import { boxesCollide, type Box, type Point } from '../stage/geometry.js';

export interface LineSegment {
  readonly from: Point;
  readonly to: Point;
  /** The control point of a quadratic Bézier curve, if the line is bent. */
  readonly control?: Point;
}

/** A bent line is treated as this many straight pieces. */
const CURVE_PIECES = 4;

export function lineIntersectsBox(line: LineSegment, box: Box): boolean {
  return straightPiecesOf(line).some((piece) => lineBoxIntersectionFraction(piece, box) !== null);
}

function straightPiecesOf(line: LineSegment): readonly LineSegment[] {
  if (line.control === undefined) return [line];
  const corners = range(CURVE_PIECES + 1).map((i) => pointAlongLine(line, i / CURVE_PIECES));
  return pairs(corners, (from, to) => ({ from, to }));
}

/** The fraction of a straight line at which it enters a box; null if it misses the box. */
export function lineBoxIntersectionFraction({ from, to }: LineSegment, box: Box): number | null {
  let enter = 0;
  let leave = 1;
  for (const [start, delta, low, size] of [
    [from.x, to.x - from.x, box.x, box.width],
    [from.y, to.y - from.y, box.y, box.height],
  ] as const) {
    if (delta === 0) {
      if (start < low || start > low + size) return null;
      continue;
    }
    const ends = [(low - start) / delta, (low + size - start) / delta];
    enter = Math.max(enter, Math.min(...ends));
    leave = Math.min(leave, Math.max(...ends));
  }
  return enter <= leave ? enter : null;
}

export function pointAlongLine({ from, to, control }: LineSegment, fraction: number): Point {
  const between = (a: Point, b: Point): Point => ({
    x: a.x + (b.x - a.x) * fraction,
    y: a.y + (b.y - a.y) * fraction,
  });
  return control === undefined
    ? between(from, to)
    : between(between(from, control), between(control, to));
}

export function boxCenteredAt({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Keeps track of the space that boxes and lines take. */
export class CollisionMap {
  readonly #boxes: Box[] = [];
  readonly #lines: LineSegment[] = [];

  readonly #bounds: Box;

  /** `bounds` is the area in which boxes may be placed. */
  constructor(bounds: Box) {
    this.#bounds = bounds;
  }

  addBox(box: Box): void {
    this.#boxes.push(box);
  }

  addLine(line: LineSegment): void {
    this.#lines.push(line);
  }

  /** Returns true if a box is within the bounds and overlaps no other box. */
  isFree(box: Box): boolean {
    const { x, y, width, height } = this.#bounds;
    const inside =
      box.x >= x &&
      box.x + box.width <= x + width &&
      box.y >= y &&
      box.y + box.height <= y + height;
    return inside && !this.#boxes.some((other) => boxesCollide(box, other));
  }

  /** True if no line crosses a box. */
  isClearOfLines(box: Box): boolean {
    return !this.#lines.some((line) => lineIntersectsBox(line, box));
  }

  /** Takes the first of these places that is free and that no line crosses. */
  claimFirstFree<Candidate extends Box>(candidates: readonly Candidate[]): Candidate | null {
    const found =
      candidates.find((candidate) => this.isFree(candidate) && this.isClearOfLines(candidate)) ??
      null;
    if (found !== null) this.addBox(found);
    return found;
  }
}
