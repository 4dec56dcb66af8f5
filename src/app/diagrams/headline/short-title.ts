/* Keeps the title of a step short enough to be read aloud. */
import type { Words } from '../../../i18n/en/words.js';
import { joinSentences, type Headline } from '../../../i18n/phrases.js';

const MAX_TITLE_WORDS = 14;

/** Chinese has no spaces between words, so two characters count as one word. */
const WORD = /\p{sc=Han}{1,2}|[^\s\p{sc=Han}、，：。]+/gu;

/** Shorter lists take no more words than their count does. */
const MIN_COUNTED_SERVERS = 3;

export const isShortTitle = (title: string): boolean =>
  (title.match(WORD)?.length ?? 0) <= MAX_TITLE_WORDS;

/**
 * Formats a headline. If its title is too long, the title counts the servers instead of naming them, and the explanation
 * begins with their names.
 */
export function withShortTitle<Content extends Headline>(
  describe: (words: Words) => Content,
  words: Words,
): Content {
  const full = describe(words);
  if (isShortTitle(full.title)) return full;
  const { grammar } = words.facts;
  const counted = new Set<string>();
  const list = (items: readonly string[]): string => {
    const names = grammar.list(items);
    if (items.length < MIN_COUNTED_SERVERS || !full.title.includes(names)) return names;
    counted.add(names);
    return words.headline.servers(items.length);
  };
  const { title } = describe({
    ...words,
    facts: { ...words.facts, grammar: { ...grammar, list } },
  });
  const sentences = [...counted].map(words.headline.theyAre);
  return { ...full, title, why: joinSentences(words.facts, [...sentences, full.why ?? '']) };
}
