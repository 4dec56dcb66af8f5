import {
  visibleClientRequests,
  type TrackedClientRequest,
} from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';

/** Real nodes run at real speed, so the result of a request stays visible for this time, in ms. */
const LIVE_RESULT_DISPLAY_MS = 2000;

/** Returns the visible clients. It returns the same array until one of them changes. */
export function useVisibleClients(): readonly TrackedClientRequest[] {
  return useDeepEqualSlice(visibleClients);
}

export function visibleClients({ moment, liveSource }: AppState): readonly TrackedClientRequest[] {
  return visibleClientRequests(moment, liveSource === null ? undefined : LIVE_RESULT_DISPLAY_MS);
}

/** A server's clients: first the newest, then those that wait, and then those that have their replies. */
export function clientQueueAt(
  all: readonly TrackedClientRequest[],
  id: NodeId,
): readonly TrackedClientRequest[] {
  const [newest, ...others] = all.filter(({ node }) => node === id).toReversed();
  return [
    ...(newest === undefined ? [] : [newest]),
    ...others.filter(({ end }) => end === null),
    ...others.filter(({ end }) => end !== null),
  ];
}
