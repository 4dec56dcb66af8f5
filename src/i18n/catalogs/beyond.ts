import { enBeyond } from '../en/capabilities/all.js';
import { knowSayings } from '../facts.js';
import type { Language } from '../languages.js';
import { beyond } from '../describe/capabilities/all.js';
import { addTexts, type Texts } from '../texts.js';
import { zhBeyond } from '../zh/capabilities/all.js';

const words: Readonly<Record<Language, Texts>> = { en: enBeyond, zh: zhBeyond };

knowSayings(beyond);
for (const texts of Object.values(words)) addTexts(texts);
