import { useWords, useAppState } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { messageVerbPhrase } from '../../diagrams/stage/messages/message-descriptions.js';
import { messageLabelOf, senderAndReceiver } from '../../diagrams/stage/messages/message-labels.js';
import { predictionAtPlayhead } from '../../store/state/prediction-at-playhead.js';
import { usePredictWords } from './words.js';

/**
 * Shows Predict's question about a server's next decision as the headline. The second line describes the message that
 * the server is about to handle.
 */
export function PredictionHeadline() {
  const words = usePredictWords();
  const pageWords = useWords();
  const pending = useAppState(predictionAtPlayhead);
  if (pending === null) return null;
  const { exchange } = pending.question;
  if (exchange === null) return <HeadlineText title={words.ask(pending.question)} />;
  const [from, to] = senderAndReceiver(exchange);
  const why = `${from} → ${to}: ${messageVerbPhrase(exchange, pageWords)}, ${messageLabelOf(exchange, pageWords).meaning}`;
  return <HeadlineText title={words.ask(pending.question)} why={why} />;
}
