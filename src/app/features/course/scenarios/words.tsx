import type { ScenarioWords } from '../../../../i18n/en/scenarios.js';
import { scenarioWords, scenarioTitle } from '../../../../i18n/catalogs/scenarios.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { PageTitle } from '../../../ui/page-title.js';
import type { Language } from '../../../../i18n/languages.js';

export function useScenarioWords(): ScenarioWords {
  return useLocalizedCatalog(scenarioWords);
}

/** A text from a file in the current language; undefined if there is no text. */
export function useLocalizedText(wording: LocalizedText | null): string | undefined {
  const language = useAppState((state) => state.preferences.language);
  return wording === null ? undefined : localizeText(wording, language);
}

/** Returns a run's title from its file or from the scenario library. An untitled run gets a generic title. */
export function titleOfRunDescription(
  description: RunDescription | null,
  language: Language,
): string {
  if (description === null) return '';
  const { title, name, lesson } = description;
  const words = scenarioWords[language];
  const general = lesson === undefined ? words.card.own : words.card.untitledLesson;
  return localizeText(title ?? (name === null ? general : scenarioTitle(name, words)), language);
}

export const useRunTitle = (description: RunDescription | null): string =>
  titleOfRunDescription(description, useWords().language);

/** Shows the title of a run whose file has none. */
export function CatalogRunTitle() {
  return <PageTitle runTitle={useRunTitle(useAppState((state) => state.runDescription))} />;
}
