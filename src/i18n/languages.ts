import type { Words } from './en/words.js';

/** The name of each language, written in that language. */
export const LANGUAGE_NAMES = { en: 'English', zh: '中文' } as const;

export type Language = keyof typeof LANGUAGE_NAMES;

export const LANGUAGES = Object.keys(LANGUAGE_NAMES) as readonly Language[];

const loaders: Readonly<Record<Language, () => Promise<Words>>> = {
  en: async () => (await import('./en/words.js')).en,
  zh: async () => (await import('./zh/words.js')).zh,
};

const loaded = new Map<Language, Words>();

/** Loads the text of one language, once. */
export async function loadLanguage(language: Language): Promise<void> {
  if (!loaded.has(language)) loaded.set(language, await loaders[language]());
}

/** Loads every language. A search needs them all, because a query can be in any of them. */
export async function loadAllLanguages(): Promise<void> {
  await Promise.all(LANGUAGES.map(loadLanguage));
}

/** Returns a language's texts. Throws unless `loadLanguage` has finished for that language. */
export function loadedWords(language: Language): Words {
  const words = loaded.get(language);
  if (words === undefined) throw new Error(`${LANGUAGE_NAMES[language]} has not been loaded`);
  return words;
}
