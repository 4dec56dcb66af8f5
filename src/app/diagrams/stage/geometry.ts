import type { NodeId } from '../../../core/raft/node.js';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The box for a node's text, outside the ring of nodes, and the side on which the text is aligned. */
export interface NodeLabelBox extends Box {
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface NodePlacement extends Point {
  readonly id: NodeId;
  readonly labelBox: NodeLabelBox | null;
  /** Set if it is drawn smaller than the others. */
  readonly size?: Pick<StageGeometry, 'disc' | 'ring' | 'ringWidth' | 'outerRadius'>;
}

/** The part of each node's label that clients take. If space is short, it is the timer's unit, or its number too. */
export type ClientSpaceByNode = ReadonlyMap<NodeId, 'rest' | 'unit' | 'timer'>;

/** The amount of detail for which the labels have room. */
export interface LabelDetailLevel {
  /** True if role and timer have names. If not, the role's shape and the number must do. */
  readonly names: boolean;
  /**
   * Details about a client: command and status, the same with a short command, or only a short command. With 'mark',
   * a client or the number of votes replaces the role's shape.
   */
  readonly client: 'all' | 'short' | 'command' | 'mark';
  /** Maximum number of ballots shown separately. A larger number is only counted. */
  readonly ballots: number;
}

/** The cluster's layout for a given space. All lengths are in px. */
export interface StageGeometry {
  readonly width: number;
  readonly height: number;
  /** The text size, on which all other lengths depend. */
  readonly em: number;
  /** Null if there are no labels. */
  readonly level: LabelDetailLevel | null;
  /** Radius of a disc, radius of its ring (to the middle of the stroke), and width of that stroke. */
  readonly disc: number;
  readonly ring: number;
  readonly ringWidth: number;
  /** Radius of everything that belongs to a node. */
  readonly outerRadius: number;
  readonly spots: readonly NodePlacement[];
  /** The point towards which lanes bend. */
  readonly centre: Point;
  /** Set if the nodes stand in columns instead of a ring: the space above them, which messages must leave free. */
  readonly header?: Box;
}

/** The nodes that stand on the ring. Smaller ones stand apart from it. */
export const nodesOnRing = ({ spots, header }: StageGeometry): readonly NodePlacement[] =>
  spots.filter(({ size }) => !header && !size);

export function findNodePlacement(geometry: StageGeometry, id: NodeId): NodePlacement | undefined {
  return geometry.spots.find((spot) => spot.id === id);
}

/** Distance from a point to a box; 0 inside it. */
export function distanceToBox(box: Box, { x, y }: Point): number {
  const dx = Math.max(box.x - x, 0, x - box.x - box.width);
  const dy = Math.max(box.y - y, 0, y - box.y - box.height);
  return Math.hypot(dx, dy);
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
