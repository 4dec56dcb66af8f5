import { messageVerbPhrase } from '../../../diagrams/message-text/message-descriptions.js';
import {
  messageLabelOf,
  senderAndReceiver,
} from '../../../diagrams/message-text/message-labels.js';
import { decidingValuesOf } from '../../../../teaching/explain/predictions/deciding-values.js';
import { predictionAtPlayhead } from '../../../store/state/prediction-at-playhead.js';
import { shownExchangeOf } from '../../../../core/history/placeholder-command.js';
import { predictWords } from '../../../../i18n/catalogs/predict.js';
import { loadedWords } from '../../../../i18n/languages.js';
import type { Headline } from '../../../../i18n/phrases.js';
import type { AppState } from '../../../store/state/app-state.js';

/**
 * Words Predict's question about a server's next decision. The second line gives the values that decide the answer. If
 * the server's state adds nothing, it describes the message that is about to arrive.
 */
export function questionHeadlineOf(state: AppState): Headline | null {
  const { language } = state.preferences;
  const [words, pageWords] = [predictWords[language], loadedWords(language)];
  const pending = predictionAtPlayhead(state);
  if (pending === null) return null;
  const { exchange } = pending.question;
  const values = words.decidingValues(decidingValuesOf(pending.question, pending.moment.world));
  if (values !== '' || exchange === null)
    return { title: words.ask(pending.question), why: values };
  const [from, to] = senderAndReceiver(exchange);
  const { meaning } = messageLabelOf(
    shownExchangeOf(exchange, pending.moment.initialDisks),
    pageWords,
  );
  const why = `${from} → ${to}: ${messageVerbPhrase(exchange, pageWords)}, ${meaning}`;
  return { title: words.ask(pending.question), why };
}
