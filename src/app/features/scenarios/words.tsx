import { useEffect } from 'react';
import type { ScenarioWords } from '../../../i18n/en/scenarios.js';
import { scenarioWords, scenarioTitle } from '../../../i18n/catalogs/scenarios.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { RunDescription } from '../../../teaching/scenarios/scenario-document.js';
import type { LocalizedText } from '../../../teaching/scenarios/lesson-steps.js';
import {
  useWords,
  useAppState,
  useLocalizedCatalog,
  useSimulationStartMs,
} from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';

export function useScenarioWords(): ScenarioWords {
  return useLocalizedCatalog(scenarioWords);
}

/** A text from a file in the current language; undefined if there is no text. */
export function useLocalizedText(wording: LocalizedText | null): string | undefined {
  const language = useAppState((state) => state.preferences.language);
  return wording === null ? undefined : localizeText(wording, language);
}

/** Returns a run's title from its file or from the scenario library. An untitled run gets a generic title. */
export function useRunTitle(runDescription: RunDescription | null): string {
  const words = useScenarioWords();
  const title = useLocalizedText(runDescription?.title ?? null);
  if (runDescription === null) return '';
  const general = runDescription.lesson === undefined ? words.card.own : words.card.untitledLesson;
  return (
    title ?? (runDescription.name === null ? general : scenarioTitle(runDescription.name, words))
  );
}

/**
 * Shows the run's title, and sets the document's title to match. A simulated branch of a recording gets a title of its
 * own.
 */
export function RunTitle() {
  const { title: defaultTitle, modes } = useWords();
  const runTitleOf = useRunTitle(useAppState((state) => state.runDescription));
  const since = useSimulationStartMs();
  const title = since === null ? runTitleOf : modes.simulated(formatMs(since));
  useEffect(() => {
    document.title = title === '' ? defaultTitle : `${title} · Raftarium`;
    return () => {
      document.title = defaultTitle;
    };
  }, [title, defaultTitle]);
  return <>{title}</>;
}
