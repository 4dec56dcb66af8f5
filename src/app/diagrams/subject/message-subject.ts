import type { Exchange } from '../../../core/simulation/exchange.js';
import type { MessageId } from '../../../teaching/annotations/annotation-types.js';
import { contradictionOf } from '../../../teaching/annotations/contradiction-annotations.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { predictionStateOf, type AppState } from '../../store/state/app-state.js';

/** Returns the messages that the text is about: the one in an open question, a quoted one, or the highlighted ones. */
export function subjectMessagesOf(state: AppState): readonly MessageId[] {
  const asked = findMessageInQuestion(state) ?? findQuotedRequest(state);
  if (asked === undefined)
    return isAboutViolation(state) ? [] : (visibleHighlight(state)?.messages ?? []);
  return [{ exchange: asked.id, leg: asked.phase === 'reply' ? 'reply' : 'request' }];
}

/** The text about a violation names two conflicting actions, and not the message that revealed the conflict. */
export function isAboutViolation(state: AppState): boolean {
  const event = visibleHighlight(state)?.latest;
  return event !== undefined && contradictionOf(event) !== undefined;
}

function findMessageInQuestion({ tool, moment }: AppState): Exchange | undefined {
  const pending = predictionStateOf(tool)?.pending;
  return pending?.moment === moment ? (pending.question.exchange ?? undefined) : undefined;
}

/**
 * Finds the request that a lesson's step quotes. If the step is about one index in the logs of two servers, that is the
 * AppendEntries request between them that checks this index.
 */
export function findQuotedRequest(state: AppState): Exchange | undefined {
  const about = currentLessonStep(state)?.about;
  if (about === undefined || !('servers' in about) || about.servers.length !== 2) return undefined;
  return state.moment.world.exchanges.find(
    (exchange) =>
      exchange.path === '/append_entries' &&
      exchange.phase === 'request' &&
      exchange.request.prevLogIndex === about.index &&
      about.servers.includes(exchange.from) &&
      about.servers.includes(exchange.to),
  );
}
