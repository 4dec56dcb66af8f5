import { enSpaceTime, type SpaceTimeWords } from '../en/space-time.js';
import type { Language } from '../languages.js';
import { zhSpaceTime } from '../zh/space-time.js';

/** The text of the Space-time diagram, loaded with it. */
export const spaceTimeWords: Readonly<Record<Language, SpaceTimeWords>> = {
  en: enSpaceTime,
  zh: zhSpaceTime,
};
