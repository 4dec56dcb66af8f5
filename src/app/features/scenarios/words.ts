import { useEffect } from 'react';
import type { ScenarioWords } from '../../../i18n/en/scenarios.js';
import { scenarioWords, titleOf } from '../../../i18n/catalogs/scenarios.js';
import { wordingIn } from '../../../i18n/wording.js';
import type { Subject } from '../../../teaching/scenarios/document.js';
import type { Wording } from '../../../teaching/scenarios/steps.js';
import { useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';

export function useScenarioWords(): ScenarioWords {
  return useWordsOf(scenarioWords);
}

/** A text from a file in the current language; undefined if there is no text. */
export function useWording(wording: Wording | null): string | undefined {
  const language = useSlice((state) => state.preferences.language);
  return wording === null ? undefined : wordingIn(wording, language);
}

/** The title of a run: from its file, from the library, or a general one. */
export function useSubjectTitle(subject: Subject | null): string {
  const words = useScenarioWords();
  const title = useWording(subject?.title ?? null);
  if (subject === null) return '';
  return title ?? (subject.name === null ? words.card.own : titleOf(subject.name, words));
}

/** The title of the run, which is also the title of the document. */
export function ScenarioTitle(): string {
  const { title: usual } = useMessages();
  const title = useSubjectTitle(useSlice((state) => state.subject));
  useEffect(() => {
    document.title = title === '' ? usual : `${title} · Raftarium`;
    return () => {
      document.title = usual;
    };
  }, [title, usual]);
  return title;
}
