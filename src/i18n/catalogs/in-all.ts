import type { Language } from '../languages.js';

/** One text of a catalog in every language, in the form that run files use. */
export const inAllLanguages = <Words>(
  topic: Readonly<Record<Language, Words>>,
  text: (words: Words) => string,
): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(topic).map(([language, words]) => [language, text(words)]));
