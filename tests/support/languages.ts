import { en } from '../../src/i18n/en/messages.js';
import { zh } from '../../src/i18n/zh/messages.js';

export const languages = { en, zh };
