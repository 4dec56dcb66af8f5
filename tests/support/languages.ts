import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';

export const languages = { en, zh };
