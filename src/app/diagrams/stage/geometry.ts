import type { NodeId } from '../../../core/raft/node.js';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

/** The box of a label, and the side on which the text is aligned. */
export interface LabelBox extends Box {
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface NodePlacement extends Point {
  readonly id: NodeId;
}

/** The boxes of one kind of label, for the servers that have one. */
export type LabelBoxes = Readonly<Partial<Record<NodeId, LabelBox>>>;

/** The largest cluster in which every server has its role and its countdown in words. */
export const MAX_CAPTIONED_SERVERS = 3;

/** The largest cluster with room for large discs, and for the ballots of a tally. */
export const MAX_ROOMY_SERVERS = 5;

/** The cluster's layout for a given space. All lengths are in px. */
export interface StageGeometry {
  readonly width: number;
  readonly height: number;
  /** The text size, on which all other lengths depend. */
  readonly em: number;
  /** The size of the tab buttons that cover the stage's top left corner. */
  readonly tabs?: Size;
  /** Radius of a disc, radius of its ring (to the middle of the stroke), and width of that stroke. */
  readonly disc: number;
  readonly ring: number;
  readonly ringWidth: number;
  /** Radius of everything that belongs to a node. */
  readonly outerRadius: number;
  /** The largest caption for which the ring leaves room. */
  readonly captionSize: 'wide' | 'narrow' | 'role';
  readonly spots: readonly NodePlacement[];
  /** The centre of the ring of servers, towards which message paths bend. */
  readonly centre: Point;
}

export function scaleBox<Scaled extends Box>(box: Scaled, factor: number): Scaled {
  const { x, y, width, height } = box;
  return { ...box, x: x * factor, y: y * factor, width: width * factor, height: height * factor };
}

export function findNodePlacement(geometry: StageGeometry, id: NodeId): NodePlacement | undefined {
  return geometry.spots.find((spot) => spot.id === id);
}

/** Each pair of nodes, once. */
export function nodePairs({
  spots,
}: StageGeometry): readonly (readonly [NodePlacement, NodePlacement])[] {
  return spots.flatMap((a, i) => spots.slice(i + 1).map((b) => [a, b] as const));
}

export function boxCenterOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

/** Distance from a point to a box; 0 inside it. */
export function distanceToBox(box: Box, { x, y }: Point): number {
  const dx = Math.max(box.x - x, 0, x - box.x - box.width);
  const dy = Math.max(box.y - y, 0, y - box.y - box.height);
  // Several times faster than `Math.hypot`.
  return Math.sqrt(dx * dx + dy * dy);
}

/** True if two boxes overlap or are closer than `margin`. */
export function boxesCollide(a: Box, b: Box, margin = 0): boolean {
  return (
    a.x < b.x + b.width + margin &&
    b.x < a.x + a.width + margin &&
    a.y < b.y + b.height + margin &&
    b.y < a.y + a.height + margin
  );
}
