/* Decides which sentences of an explanation are hidden first if it is too long. */
import { GENERAL_RULE_KEYS } from '../../../i18n/describe/brief-forms.js';
import type { Words } from '../../../i18n/en/words.js';

/** A `stock` sentence is hidden before any `plain` one. An `essential` one is never hidden, and nor is a `question` for the audience. */
export type SentenceWeight = 'stock' | 'plain' | 'essential' | 'question';

/** A rule that names no server or entry is the same in every run, so it can be recognized by its template. */
export function weightOfSentence(
  sentence: string,
  essential: string,
  words: Words,
): SentenceWeight {
  const text = sentence.trim();
  if (/[?？]$/.test(text)) return 'question';
  if (essential.includes(text)) return 'essential';
  return GENERAL_RULE_KEYS.some((key) => words.facts.texts[key] === text) ? 'stock' : 'plain';
}

/**
 * Lists the indexes of the sentences in the order in which to hide them, which is from the end within each weight. The
 * first sentence that is not stock always stays, because it gives the reason. If all are stock, the first one stays.
 */
export function hidingOrderOf(weights: readonly SentenceWeight[]): readonly number[] {
  const kept = Math.max(
    0,
    weights.findIndex((weight) => weight !== 'stock'),
  );
  const fromEnd = [...weights.keys()].filter((i) => i !== kept).toReversed();
  return ['stock', 'plain'].flatMap((weight) => fromEnd.filter((i) => weights[i] === weight));
}
