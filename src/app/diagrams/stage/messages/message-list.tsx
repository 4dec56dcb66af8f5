import type { Exchange } from '../../../../core/simulation/exchange.js';
import { useApp, useScreenReaderState, useWords } from '../../../ui/app-context.js';
import { isAboutViolation, subjectMessagesOf } from '../../subject/message-subject.js';
import { describeMessage, isMessageHiddenByLesson, namesMessagesByLabel } from './message-text.js';
import { queueStateAt, withoutLeftOverMessages } from './queued-messages.js';
import { findWorldsAroundStep, listStepTriggerMessages } from './step-messages.js';

/**
 * Lists messages in flight for screen readers. It leaves out the same messages as the stage. In a lesson, it begins
 * with those that are drawn at their arrival.
 */
export function MessageList({ exchanges }: { readonly exchanges: readonly Exchange[] }) {
  const words = useWords();
  const { raftarium } = useApp();
  const state = useScreenReaderState();
  const { time } = state.moment.world;
  const playhead = raftarium.visiblePlayhead();
  const hasArrivals = namesMessagesByLabel(state) && !isAboutViolation(state);
  const step = hasArrivals ? findWorldsAroundStep(state, playhead) : null;
  const flying = withoutLeftOverMessages(exchanges, time, {
    ...queueStateAt(raftarium, playhead),
    ofSubject: subjectMessagesOf(state),
    selected: state.selection?.kind === 'message' ? state.selection.exchange.id : null,
  });
  const listed = [...listStepTriggerMessages(step), ...flying].filter(
    (exchange) => !isMessageHiddenByLesson(exchange, state),
  );
  return (
    <>
      <h2>{words.stage.messages}</h2>
      {listed.length === 0 ? (
        <p>{words.stage.noMessages}</p>
      ) : (
        <ul>
          {listed.map((exchange) => (
            <li key={`${exchange.id} ${exchange.phase}`}>
              {describeMessage(exchange, state, words, step)}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
