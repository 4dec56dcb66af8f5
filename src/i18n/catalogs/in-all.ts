import type { Language } from '../languages.js';

/** One text of a topic in every language, as a file of a run contains it. */
export const inAllLanguages = <Words>(
  topic: Readonly<Record<Language, Words>>,
  text: (words: Words) => string,
): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(topic).map(([language, words]) => [language, text(words)]));
