import { enStopNotes } from '../en/stop-notes.js';
import type { Language } from '../languages.js';
import { zhStopNotes } from '../zh/stop-notes.js';

/** The text of a run's generated stops, loaded with the code that drafts them. */
export const stopNoteWords: Readonly<Record<Language, typeof enStopNotes>> = {
  en: enStopNotes,
  zh: zhStopNotes,
};
