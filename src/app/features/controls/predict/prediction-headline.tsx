import { useWords, useAppState } from '../../../ui/app-context.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { messageVerbPhrase } from '../../../diagrams/message-text/message-descriptions.js';
import {
  messageLabelOf,
  senderAndReceiver,
} from '../../../diagrams/message-text/message-labels.js';
import { decidingValuesOf } from '../../../../teaching/explain/predictions/deciding-values.js';
import { predictionAtPlayhead } from '../../../store/state/prediction-at-playhead.js';
import { usePredictWords } from './words.js';
import { shownExchangeOf } from '../../../../core/history/placeholder-command.js';

/**
 * Shows Predict's question about a server's next decision as the headline. The second line gives the values that
 * decide the answer. If the server's state adds nothing, it describes the message that is about to arrive.
 */
export function PredictionHeadline() {
  const words = usePredictWords();
  const pageWords = useWords();
  const pending = useAppState(predictionAtPlayhead);
  if (pending === null) return null;
  const { exchange } = pending.question;
  const values = words.decidingValues(decidingValuesOf(pending.question, pending.moment.world));
  if (values !== '' || exchange === null)
    return <HeadlineText title={words.ask(pending.question)} why={values} />;
  const [from, to] = senderAndReceiver(exchange);
  const { meaning } = messageLabelOf(
    shownExchangeOf(exchange, pending.moment.initialDisks),
    pageWords,
  );
  const why = `${from} → ${to}: ${messageVerbPhrase(exchange, pageWords)}, ${meaning}`;
  return <HeadlineText title={words.ask(pending.question)} why={why} />;
}
