import { useCallback } from 'react';
import type { Known } from '../../../teaching/explain/knowledge-from-messages.js';
import { placeOf, type Sight } from '../../../teaching/explain/node-view.js';
import { useMessages } from '../../ui/app-context.js';
import { Written } from '../../ui/frame-text.js';
import { useSight } from '../../ui/use-node-view.js';
import { ageOf, inWords, useSightWords } from './words.js';
import './sight.css';

/** The viewing node's knowledge of each other node. */
export function KnownOthers() {
  const words = useSightWords();
  const sight = useSight();
  if (sight === null) return null;
  const { knowledge } = sight;
  return (
    <section className="group known-others">
      <h3>{words.others}</h3>
      <ul>
        {knowledge.others.map((known) => (
          <Other key={known.id} known={known} sight={sight} />
        ))}
      </ul>
    </section>
  );
}

function Other({ known, sight }: { readonly known: Known; readonly sight: Sight }) {
  const { knowledge } = sight;
  const place = placeOf(sight, known.id);
  const messages = useMessages();
  const words = useSightWords();
  const text = useCallback(
    (time: number) => ageOf(known, knowledge, time, words),
    [knowledge, known, words],
  );
  return (
    <li>
      <b>{known.id}</b>
      <span>
        {words.list(
          [place === null ? '' : words.places[place], inWords(known, words, messages)].filter(
            (part) => part !== '',
          ),
        )}
      </span>
      <small>
        <Written text={text} />
      </small>
    </li>
  );
}
