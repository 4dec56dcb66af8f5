import { enStory, type StoryWords } from '../en/story.js';
import type { Language } from '../languages.js';
import { zhStory } from '../zh/story.js';

/** Loaded with the list of events. */
export const storyWords: Readonly<Record<Language, StoryWords>> = { en: enStory, zh: zhStory };
