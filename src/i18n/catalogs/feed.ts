import { enStory, type StoryWords } from '../en/feed.js';
import type { Language } from '../languages.js';
import { zhStory } from '../zh/feed.js';

/** Loaded with the list of events. */
export const storyWords: Readonly<Record<Language, StoryWords>> = { en: enStory, zh: zhStory };
