import type { Language } from '../languages.js';

/** One text of a catalog in every language, in the form that run files use. */
export const inAllLanguages = <Words>(
  catalog: Readonly<Record<Language, Words>>,
  pick: (words: Words) => string,
): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(catalog).map(([language, words]) => [language, pick(words)]));
