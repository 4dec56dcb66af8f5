import { enPlayback, type PlaybackWords } from '../en/playback.js';
import type { Language } from '../languages.js';
import { zhPlayback } from '../zh/playback.js';

/** Loaded with the controls that jump through a run. */
export const playbackWords: Readonly<Record<Language, PlaybackWords>> = {
  en: enPlayback,
  zh: zhPlayback,
};
