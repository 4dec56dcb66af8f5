import { useMessages, useSlice } from '../../ui/app-context.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { wordOf } from '../../diagrams/stage/message-verbs.js';
import { labelOf, endsOf } from '../../diagrams/stage/message-words.js';
import { turnHere } from './predicting.js';
import { usePredictWords } from './words.js';

/** The question before the next decision, in place of the headline, and the message that it is about. */
export function Question() {
  const words = usePredictWords();
  const page = useMessages();
  const turn = useSlice(turnHere);
  if (turn === null) return null;
  const { exchange } = turn.question;
  if (exchange === null) return <Said title={words.ask(turn.question)} />;
  const [from, to] = endsOf(exchange);
  const why = `${from} → ${to}: ${wordOf(exchange, page)}, ${labelOf(exchange, page).meaning}`;
  return <Said title={words.ask(turn.question)} why={why} />;
}
