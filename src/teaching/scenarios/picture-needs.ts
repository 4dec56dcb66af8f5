import type { NodeId } from '../../core/raft/node.js';

export const DIAGRAMS = ['cluster', 'logs'] as const;
export const STOP_VIEWS = [
  'cluster',
  'values',
  'roles',
  'replication',
  'space-time',
  'text',
] as const;
export const ENTRY_DETAILS = ['terms', 'commands'] as const;
export const MARKS = [
  'nextIndex',
  'matchIndex',
  'commitIndex',
  'votes',
  'countdowns',
  'check',
  'majorities',
  'crown',
] as const;

export type DiagramName = (typeof DIAGRAMS)[number];

/** A detail that the diagrams otherwise show only while the run draws attention to it. */
export type PictureMark = (typeof MARKS)[number];

/** The messages from one server to another. A missing end matches every server. */
export interface MessageRoute {
  readonly from?: NodeId;
  readonly to?: NodeId;
}

/**
 * What a stop shows below its text. `values` and `roles` are drawn beside the cluster, in place of the plain logs.
 * `text` shows nothing else, and applies only to that stop.
 */
export type StopView = (typeof STOP_VIEWS)[number];

export type EntryDetail = (typeof ENTRY_DETAILS)[number];

/** How a run is drawn. A choice holds until a later step or stop makes another. */
export interface PictureStyle {
  readonly view?: StopView;
  readonly entries?: EntryDetail;
}

/** The field `picture` of a lesson step or a scenario stop (docs/reference/scenarios.md). A missing field hides nothing. */
export interface PictureNeeds extends PictureStyle {
  /** The diagram that gets all the room on a phone. */
  readonly diagram?: DiagramName;
  /** The messages under discussion. */
  readonly messages?: readonly MessageRoute[];
  readonly marks?: readonly PictureMark[];
  /** The servers whose latest client stays after its request has ended. */
  readonly clients?: readonly NodeId[];
}

/** True if a picture lists its marks, and countdowns are not among them. */
export const marksOmitCountdowns = (picture: PictureNeeds | undefined): boolean =>
  picture?.marks?.includes('countdowns') === false;
