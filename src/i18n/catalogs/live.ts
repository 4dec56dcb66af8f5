import { enLive, type LiveWords } from '../en/live.js';
import type { Language } from '../languages.js';
import { zhLive } from '../zh/live.js';

/** Loaded with the connection to real nodes. */
export const liveWords: Readonly<Record<Language, LiveWords>> = { en: enLive, zh: zhLive };
