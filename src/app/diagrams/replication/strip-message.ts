/* Follows the subject's main message for the strip. */
import type { Moment } from '../../../core/history/moment.js';
import type { RunSource } from '../../../core/history/run-source.js';
import {
  followMessage,
  type FollowedMessage,
  type ReplayablePast,
} from '../../../teaching/replication/followed-message.js';
import type { AppState } from '../../store/state/app-state.js';
import { subjectMessagesOf } from '../subject/message-subject.js';

/** The message that the strip has followed so far, up to a number of events. */
interface Followed {
  readonly source: RunSource;
  readonly branch: number;
  readonly exchange: number;
  readonly events: number;
  readonly at: (moment: Moment) => FollowedMessage;
}

/**
 * Returns a function that gives the strip's message for a state, or null if the text is about no message. While the run
 * moves on with the same message, only the new events are replayed. During a step's animation, `moment` is ahead of the state.
 */
export function createStripMessageFinder(
  sourceOf: () => RunSource,
): (state: AppState, moment?: Moment) => FollowedMessage | null {
  let followed: Followed | null = null;
  return (state, moment = state.moment) => {
    const [exchange] = subjectMessagesOf(state);
    if (exchange === undefined) return null;
    const [source, branch] = [sourceOf(), state.branch.id];
    const earlier =
      state.playing &&
      followed?.source === source &&
      followed.branch === branch &&
      followed.exchange === exchange.id &&
      followed.events <= moment.world.events
        ? followed.at
        : null;
    const at = earlier ?? followMessage(pastOf(source, branch), exchange);
    followed = { source, branch, exchange: exchange.id, events: state.moment.world.events, at };
    return at(moment);
  };
}

const pastOf = (source: RunSource, branch: number): ReplayablePast => ({
  at: (events) => source.at(branch, events),
  atTime: (time) => source.atTime(branch, time),
  peek: (moment) => source.next(branch, moment),
});
