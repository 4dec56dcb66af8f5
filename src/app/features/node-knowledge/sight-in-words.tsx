import type { Sight } from '../../../teaching/explain/node-view.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { inWords as messageInWords } from '../../diagrams/stage/message-verbs.js';
import { ageOf, inWords, useSightWords } from './words.js';

/** A node's knowledge as text lists for screen readers. */
export function SightInWords({ sight: { knowledge, world } }: { readonly sight: Sight }) {
  const messages = useMessages();
  const words = useSightWords();
  const time = useSlice((state) => state.moment.world.time);
  return (
    <div className="in-words">
      <h2>{words.others}</h2>
      <ul>
        {knowledge.others.map((known) => (
          <li key={known.id}>
            {words.list(
              [
                known.id,
                inWords(known, words, messages),
                ageOf(known, knowledge, time, words),
              ].filter(Boolean),
            )}
          </li>
        ))}
      </ul>
      <h2>{messages.stage.messages}</h2>
      {world.exchanges.length === 0 ? (
        <p>{messages.stage.noMessages}</p>
      ) : (
        <ul>
          {world.exchanges.map((exchange) => (
            <li key={exchange.id}>{messageInWords(exchange, time, messages)}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
