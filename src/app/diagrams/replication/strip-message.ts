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

/**
 * Returns a function that gives the strip's message for a state, or null if the text is about no message. While the run
 * moves on with the same message, only the new events are replayed. During a step's animation, `moment` is ahead of the state.
 */
export function createStripMessageFinder(
  sourceOf: () => RunSource,
): (state: AppState, moment?: Moment) => FollowedMessage | null {
  let last: { readonly state: AppState; readonly source: RunSource } | undefined;
  let follow: (moment: Moment) => FollowedMessage;
  return (state, moment = state.moment) => {
    const { branch } = state;
    const [exchange] = subjectMessagesOf(state);
    if (exchange === undefined) return null;
    const source = sourceOf();
    const goesOn =
      state.playing &&
      last?.source === source &&
      last.state.branch.id === branch.id &&
      last.state.moment.world.events <= moment.world.events &&
      subjectMessagesOf(last.state)[0]?.id === exchange.id;
    if (!goesOn) follow = followMessage(pastOf(source, branch.id), exchange);
    last = { state, source };
    return follow(moment);
  };
}

const pastOf = (source: RunSource, branch: number): ReplayablePast => ({
  at: (events) => source.at(branch, events),
  atTime: (time) => source.atTime(branch, time),
  peek: (moment) => source.next(branch, moment),
});
