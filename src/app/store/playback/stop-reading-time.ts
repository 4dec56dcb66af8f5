import type { Language } from '../../../i18n/languages.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';

/** The reading time per character, which equals about 240 English words or 400 Chinese characters a minute. */
const MS_PER_CHARACTER: Readonly<Record<Language, number>> = { en: 45, zh: 150 };
/** Time to notice the stop and to look at the picture. */
const LOOKING_MS = 1500;
/** The reading time for a stop that has no text of its own, and shows its event's headline. */
const UNWRITTEN_STOP_MS = 3500;

/** The real time in ms that it takes to read a text. */
export const readingTimeMs = (text: string, language: Language): number =>
  text.length * MS_PER_CHARACTER[language];

/** The real time in ms for which a playing run lingers at a stop. */
export function stopReadingTimeMs({ title, why, explains }: StoryStop, language: Language): number {
  const hasGeneratedText = title === undefined || (explains !== undefined && why === undefined);
  const text = localizeText(title ?? '', language) + localizeText(why ?? '', language);
  return (hasGeneratedText ? UNWRITTEN_STOP_MS : LOOKING_MS) + readingTimeMs(text, language);
}
