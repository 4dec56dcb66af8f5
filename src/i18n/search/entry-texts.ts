import { LANGUAGES, type Language } from '../languages.js';
import type { SearchableTexts } from './text-search.js';

/** The texts of something that a search can find, in one language. */
export interface SearchItemTexts {
  readonly title: string;
  readonly text: string;
  /** The title of the scenario that a stop belongs to. */
  readonly within?: string;
  /** Another title under which the item is found. It is not displayed. */
  readonly alias?: string | undefined;
  /** `keywords` and `details` are searched, but not displayed. */
  readonly keywords?: string;
  readonly details?: string;
}

/** Collects an entry's texts in all languages for the index. */
export function searchableTextsOf(
  textsIn: (language: Language) => SearchItemTexts,
  weight = 1,
): SearchableTexts {
  const texts = LANGUAGES.map(textsIn);
  return {
    titles: texts.flatMap(({ title, alias }) => (alias === undefined ? [title] : [title, alias])),
    keywords: texts.flatMap(({ keywords = '' }) => keywords.split(', ')),
    body: texts.flatMap(({ text, details }) => [text, details]).join(' '),
    weight,
  };
}
