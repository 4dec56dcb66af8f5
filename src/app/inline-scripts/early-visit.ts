/* Each inline script is bundled separately, so the scripts share no variables. They pass values through the document. */
import type { Language } from '../../i18n/languages.js';

/** What the script in the head finds out for the later scripts, so that storage is read only once. */
export interface EarlyVisit {
  /** True for a first visit to the home page, which shows prerendered servers. */
  readonly isFirst: boolean;
  readonly language: Language;
}

export function recordEarlyVisit(visit: EarlyVisit): void {
  document.head.dataset['visit'] = JSON.stringify(visit);
}

export const readEarlyVisit = (): EarlyVisit =>
  JSON.parse(document.head.dataset['visit']!) as EarlyVisit;
