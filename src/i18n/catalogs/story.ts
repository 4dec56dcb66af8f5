import { enStory, type StoryWords } from '../en/story.js';
import type { Language } from '../languages.js';
import { zhStory } from '../zh/story.js';

/** The text of the event list, loaded with it. */
export const storyWords: Readonly<Record<Language, StoryWords>> = { en: enStory, zh: zhStory };
