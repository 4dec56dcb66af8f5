import { en } from '../../src/i18n/en/messages.js';
import '../../src/i18n/catalogs/beyond.js';
import { zh } from '../../src/i18n/zh/messages.js';

export const languages = { en, zh };
