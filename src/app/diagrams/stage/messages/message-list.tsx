import type { Exchange } from '../../../../core/simulation/exchange.js';
import { useApp, useScreenReaderState, useWords } from '../../../ui/app-context.js';
import { describeMessageInFlight } from '../../message-text/message-descriptions.js';
import { subjectMessagesOf } from '../../subject/message-subject.js';
import { queueStateAt, withoutLeftOverMessages } from './queued-messages.js';

/** Lists messages in flight for screen readers. It leaves out the same lost messages as the stage. */
export function MessageList({ exchanges }: { readonly exchanges: readonly Exchange[] }) {
  const words = useWords();
  const { raftarium } = useApp();
  const state = useScreenReaderState();
  const { time } = state.moment.world;
  const listed = withoutLeftOverMessages(exchanges, time, {
    ...queueStateAt(raftarium, raftarium.visiblePlayhead()),
    ofSubject: subjectMessagesOf(state),
    selected: state.selection?.kind === 'message' ? state.selection.exchange.id : null,
  });
  return (
    <>
      <h2>{words.stage.messages}</h2>
      {listed.length === 0 ? (
        <p>{words.stage.noMessages}</p>
      ) : (
        <ul>
          {listed.map((exchange) => (
            <li key={exchange.id}>{describeMessageInFlight(exchange, time, words)}</li>
          ))}
        </ul>
      )}
    </>
  );
}
