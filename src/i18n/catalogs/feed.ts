import { enFeed, type FeedWords } from '../en/feed.js';
import type { Language } from '../languages.js';
import { zhFeed } from '../zh/feed.js';

/** Loaded with the list of events. */
export const feedWords: Readonly<Record<Language, FeedWords>> = { en: enFeed, zh: zhFeed };
