import { ageOf } from '../../../../core/history/event-age.js';
import {
  VISIBLE_AFTER_REPLY_MS,
  latestRequestsAt,
  visibleClientRequests,
  type TrackedClientRequest,
  type TrackedClientResult,
} from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { findServer } from '../../../../core/simulation/world.js';
import { itemsSince } from '../../../../core/history/record/latest-items.js';
import { currentLessonStep } from '../../../store/modes/lesson-view.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { pictureNeedsOf } from '../../subject/authored-subject.js';
import type { Subject } from '../../subject/subject.js';

/** Real nodes run at real speed, so the result of a request stays visible for this time, in ms. */
const LIVE_RESULT_DISPLAY_MS = 2000;

/** Returns the visible clients. It returns the same array until one of them changes. */
export function useVisibleClients(): readonly TrackedClientRequest[] {
  return useDeepEqualSlice(visibleClients);
}

export function visibleClients(state: AppState): readonly TrackedClientRequest[] {
  return visibleClientRequests(state.moment, resultDisplayMs(state));
}

const resultDisplayMs = ({ liveSource }: AppState): number =>
  liveSource === null ? VISIBLE_AFTER_REPLY_MS : LIVE_RESULT_DISPLAY_MS;

/** Returns the clients that the stage draws. It returns the same array until one of them changes. */
export function useDrawnClients(subject: Subject): readonly TrackedClientRequest[] {
  return useDeepEqualSlice((state) => drawnClients(state, subject));
}

/**
 * Lists the clients that wait, or whose request has just ended. The next action, other than a request, also ends their
 * stay. Any other visible client is drawn only if the subject keeps it, or if the user has selected it or its
 * server, so that its request can still be retried. A client that the author has named is drawn however old it is.
 */
export function drawnClients(
  state: AppState,
  { keepsClients }: Subject,
): readonly TrackedClientRequest[] {
  const { moment, selection } = state;
  const isSelected = (node: NodeId): boolean =>
    (selection?.kind === 'node' && selection.id === node) ||
    (selection?.kind === 'clients' && selection.node === node);
  const hasJustEnded = (end: TrackedClientResult): boolean =>
    ageOf(end, moment) < resultDisplayMs(state) &&
    itemsSince(moment.record.actions, end.event).every(({ fact }) => fact.kind === 'client-asked');
  const usual = visibleClients(state).filter(
    ({ node, end }) => end === null || keepsClients || isSelected(node) || hasJustEnded(end),
  );
  const { clients = [] } = pictureNeedsOf(state);
  const missing = clients.filter((id) => !usual.some(({ node }) => node === id));
  return [...latestRequestsAt(moment, missing), ...usual];
}

const wasOverwritten = ({ end }: TrackedClientRequest): boolean =>
  typeof end?.answer === 'object' && 'error' in end.answer && end.answer.error === 'overwritten';

/** Returns the command of the entry that a lesson's step is about, if there is one. */
export function followedCommandOf(state: AppState): string | undefined {
  const about = currentLessonStep(state)?.about;
  if (about === undefined || !('entry' in about)) return undefined;
  const log = findServer(state.moment.world, about.on)?.node.log;
  return log?.has(about.entry) ? log.at(about.entry).command : undefined;
}

/**
 * A server's clients: first the newest, or one that has heard since then that its write is lost, or what became of
 * `followedCommand`. Those that wait follow, and then those that have their replies.
 */
export function clientQueueAt(
  all: readonly TrackedClientRequest[],
  id: NodeId,
  followedCommand?: string,
): readonly TrackedClientRequest[] {
  const clients = all.filter(({ node }) => node === id).toReversed();
  const [newest] = clients;
  if (newest === undefined) return [];
  const first =
    clients
      .filter(({ end }) => end !== null && end.at > newest.askedAt)
      .find((client) => wasOverwritten(client) || client.command === followedCommand) ?? newest;
  const others = clients.filter((client) => client !== first);
  return [
    first,
    ...others.filter(({ end }) => end === null),
    ...others.filter(({ end }) => end !== null),
  ];
}
