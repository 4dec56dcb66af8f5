import type { LocalizedText } from '../teaching/scenarios/localized-text.js';
import type { Language } from './languages.js';

/** Returns the text in the given language, or else in the first language that it has. */
export function localizeText(wording: LocalizedText, language: Language): string {
  if (typeof wording === 'string') return wording;
  return wording[language] ?? Object.values(wording)[0] ?? '';
}
