import type { Messages } from './en/messages.js';

/** Each in its own language. */
export const LANGUAGES = { en: 'English', zh: '中文' } as const;

export type Language = keyof typeof LANGUAGES;

const loaders: Readonly<Record<Language, () => Promise<Messages>>> = {
  en: async () => (await import('./en/messages.js')).en,
  zh: async () => (await import('./zh/messages.js')).zh,
};

const loaded = new Map<Language, Messages>();

/** Loads the text of one language, once. */
export async function loadLanguage(language: Language): Promise<void> {
  if (!loaded.has(language)) loaded.set(language, await loaders[language]());
}

/** Throws unless `loadLanguage` has finished. */
export function sentencesIn(language: Language): Messages {
  const messages = loaded.get(language);
  if (messages === undefined) throw new Error(`${LANGUAGES[language]} has not been loaded`);
  return messages;
}
