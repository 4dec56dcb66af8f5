import { bisector } from 'd3';
import type { EventTime } from '../../../core/history/event-age.js';
import type { Moment } from '../../../core/history/moment.js';
import {
  listWaitingCalls,
  NO_CLIENT_CALLS,
  statusOfCall,
  type ClientCalls,
  type RequestStatus,
} from '../../../core/history/record/client-calls.js';

/** The times at which the requests with each status were sent, oldest first. */
export type RequestsByStatus = Readonly<Record<RequestStatus, readonly EventTime[]>>;

const bySending = bisector(({ event }: EventTime) => event);

const noRequests = (): Record<RequestStatus, EventTime[]> => ({
  answered: [],
  refused: [],
  unanswered: [],
  open: [],
});

/**
 * Sorts a run's requests by their status and their sending. The record lists them in the order of their ends. While the
 * run grows, only the new ones are read.
 */
export class RequestIndex {
  #calls: ClientCalls = NO_CLIENT_CALLS;
  #requests = noRequests();

  /** Returns the requests up to a moment. The lists are valid until the next call. */
  at({ record: { calls }, world }: Moment): RequestsByStatus {
    if (!calls.ended.extends(this.#calls.ended) || !calls.unsent.extends(this.#calls.unsent))
      [this.#calls, this.#requests] = [NO_CLIENT_CALLS, noRequests()];
    const added = [
      ...calls.ended
        .slice(this.#calls.ended.length + 1)
        .map((call) => [statusOfCall(call), call] as const),
      ...calls.unsent.slice(this.#calls.unsent.length + 1).map((one) => ['refused', one] as const),
    ];
    for (const [status, request] of added.toSorted(([, a], [, b]) => a.event - b.event)) {
      const list = this.#requests[status];
      list.splice(bySending.right(list, request.event), 0, request);
    }
    this.#calls = calls;
    const open = listWaitingCalls(calls, world);
    if (open.length === calls.open.length) return { ...this.#requests, open };
    // The page has stopped waiting for the answers of real servers to these calls.
    const unseen = calls.open.filter((call) => !open.includes(call));
    const unanswered = [...this.#requests.unanswered, ...unseen].toSorted(
      (a, b) => a.event - b.event,
    );
    return { ...this.#requests, open, unanswered };
  }
}
