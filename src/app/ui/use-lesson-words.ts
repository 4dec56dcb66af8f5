import { useCallback } from 'react';
import { lessonWords } from '../../i18n/catalogs/lesson-ui.js';
import type { LessonWords } from '../../i18n/en/lesson-ui.js';
import { localizeText } from '../../i18n/localized-text.js';
import type { LocalizedText } from '../../teaching/scenarios/localized-text.js';
import { useAppState, useLocalizedCatalog } from './app-context.js';

export function useLessonWords(): LessonWords {
  return useLocalizedCatalog(lessonWords);
}

/** Returns a function that selects the current language of a text from a file. */
export function useLocalizer(): (wording: LocalizedText) => string {
  const language = useAppState((state) => state.preferences.language);
  return useCallback((wording) => localizeText(wording, language), [language]);
}
