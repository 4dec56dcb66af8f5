import { useCallback } from 'react';
import { lessonWords } from '../../../i18n/catalogs/lesson.js';
import type { LessonWords } from '../../../i18n/en/lesson.js';
import { wordingIn } from '../../../i18n/wording.js';
import type { Wording } from '../../../teaching/scenarios/steps.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';

export function useLessonWords(): LessonWords {
  return useWordsOf(lessonWords);
}

/** Returns a function that selects the current language of a text from a file. */
export function useWording(): (wording: Wording) => string {
  const language = useSlice((state) => state.preferences.language);
  return useCallback((wording) => wordingIn(wording, language), [language]);
}
