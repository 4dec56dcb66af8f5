import type { Wording } from '../teaching/scenarios/steps.js';
import type { Language } from './languages.js';

/** A text from a file in a language, or in the first one that the file has. */
export function wordingIn(wording: Wording, language: Language): string {
  if (typeof wording === 'string') return wording;
  return wording[language] ?? Object.values(wording)[0] ?? '';
}
