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
export interface Seat extends Box {
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface Spot extends Point {
  readonly id: NodeId;
  readonly seat: Seat | null;
  /** Set if it is drawn smaller than the others. */
  readonly size?: Pick<Geometry, 'disc' | 'ring' | 'ringWidth' | 'reach'>;
}

/** The part of each node's label that clients take. If space is short, it is the timer's unit, or its number too. */
export type Asked = ReadonlyMap<NodeId, 'rest' | 'unit' | 'timer'>;

/** The amount of detail for which the labels have room. */
export interface Level {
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
export interface Geometry {
  readonly width: number;
  readonly height: number;
  /** The text size, on which all other lengths depend. */
  readonly em: number;
  /** Null if there are no labels. */
  readonly level: Level | null;
  /** Radius of a disc, radius of its ring (to the middle of the stroke), and width of that stroke. */
  readonly disc: number;
  readonly ring: number;
  readonly ringWidth: number;
  /** Radius of everything that belongs to a node. */
  readonly reach: number;
  readonly spots: readonly Spot[];
  /** The point towards which lanes bend. */
  readonly centre: Point;
  /** Set if the nodes stand in columns instead of a ring: the space above them, which messages must leave free. */
  readonly header?: Box;
}

/** The nodes that stand on the ring. Smaller ones stand apart from it. */
export const ringOf = ({ spots, header }: Geometry): readonly Spot[] =>
  spots.filter(({ size }) => !header && !size);

export function spotOf(geometry: Geometry, id: NodeId): Spot | undefined {
  return geometry.spots.find((spot) => spot.id === id);
}

/** Distance from a point to a box; 0 inside it. */
export function distance(box: Box, { x, y }: Point): number {
  const dx = Math.max(box.x - x, 0, x - box.x - box.width);
  const dy = Math.max(box.y - y, 0, y - box.y - box.height);
  return Math.hypot(dx, dy);
}

/** True if two boxes overlap or are closer than `margin`. */
export function meet(a: Box, b: Box, apart = 0): boolean {
  return (
    a.x < b.x + b.width + apart &&
    b.x < a.x + a.width + apart &&
    a.y < b.y + b.height + apart &&
    b.y < a.y + a.height + apart
  );
}
