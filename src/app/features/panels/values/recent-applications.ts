import type { NodeId } from '../../../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../../../core/server/raft-server.js';
import { findServer } from '../../../../core/simulation/world.js';
import type { AnnotatedEvent } from '../../../../teaching/annotations/annotation-types.js';
import { visibleHighlight } from '../../../store/playback/visible-highlight.js';
import type { AppState } from '../../../store/state/app-state.js';

/** A server has just applied the entries `from` to `to`, or installed a snapshot that covers them. */
export interface RecentApplication {
  readonly from: number;
  readonly to: number;
  /** The server before it applied them. */
  readonly before: RaftServer;
  /** The number of the event in which it applied the last one. */
  readonly event: number;
}

/** Returns the events that the picture explains: those of the highlight, and of the step that led to a paused run. */
export const explainedEventsOf = (state: AppState): readonly AnnotatedEvent[] =>
  [...(visibleHighlight(state)?.events ?? []), ...(state.span?.events ?? [])].toSorted(
    (a, b) => a.after.events - b.after.events,
  );

/** Returns what a server applied in some events, which are in order. It is null if the server has moved on since. */
export function findRecentApplication(
  server: RaftServer,
  events: readonly AnnotatedEvent[],
): RecentApplication | null {
  const { id, node } = server;
  const own = events.filter(
    ({ before, after }) => lastAppliedIn(after, id) > lastAppliedIn(before, id),
  );
  const [first, last] = [own[0], own.at(-1)];
  const before = first && findServer(first.before, id);
  if (!before || !last || !isServerRunning(server)) return null;
  const [from, to] = [before.node.lastApplied + 1, lastAppliedIn(last.after, id)];
  return to === node.lastApplied && from <= to
    ? { from, to, before, event: last.after.events }
    : null;
}

const lastAppliedIn = (world: AnnotatedEvent['after'], id: NodeId): number =>
  findServer(world, id)?.node.lastApplied ?? 0;
