import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import type { World } from '../../../core/simulation/world.js';
import type { MessageId } from '../../../teaching/annotations/annotation-types.js';
import { contradictionOf } from '../../../teaching/annotations/contradiction-annotations.js';
import type { MessageRoute } from '../../../teaching/scenarios/picture-needs.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { predictionStateOf, type AppState } from '../../store/state/app-state.js';
import { senderAndReceiver } from '../message-text/message-labels.js';
import { pictureNeedsOf } from './authored-subject.js';

/**
 * Returns the messages that the text is about: the one in an open question, those that the author has named, a quoted
 * one, or the highlighted ones.
 */
export function subjectMessagesOf(state: AppState): readonly MessageId[] {
  const named = findNamedMessages(state);
  if (named !== undefined) return named.map(idOf);
  if (isAboutViolation(state)) return [];
  return withoutCopiesLostAtCut(visibleHighlight(state)?.messages ?? [], state.moment.world);
}

/** Returns the messages in flight that a question or an author refers to, or undefined if the highlight decides. */
export function findNamedMessages(state: AppState): readonly Exchange[] | undefined {
  const asked = findMessageInQuestion(state);
  if (asked !== undefined) return [asked];
  const routes = pictureNeedsOf(state).messages;
  if (routes !== undefined) return findMessagesOn(routes, state.moment.world);
  const quoted = findQuotedRequest(state);
  return quoted && [quoted];
}

const idOf = ({ id, phase }: Exchange): MessageId => ({
  exchange: id,
  leg: phase === 'reply' ? 'reply' : 'request',
});

function findMessagesOn(routes: readonly MessageRoute[], world: World): readonly Exchange[] {
  return world.exchanges.filter((exchange) => {
    const [sender, receiver] = senderAndReceiver(exchange);
    return (
      isInFlight(exchange) &&
      routes.some(({ from = sender, to = receiver }) => from === sender && to === receiver)
    );
  });
}

/** Of several messages, a text is about those that arrive. It is about the lost ones only if none gets past a cut. */
function withoutCopiesLostAtCut(
  messages: readonly MessageId[],
  { exchanges }: World,
): readonly MessageId[] {
  const others = messages.filter(
    ({ exchange }) => !exchanges.some(({ id, lost }) => id === exchange && lost === 'cut'),
  );
  return others.length > 0 ? others : messages;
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
