import type { BugName } from '../../../../core/edits/bugs.js';
import { bugLabWords } from '../../../../i18n/catalogs/bug-lab.js';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { loadedWords, type Language } from '../../../../i18n/languages.js';
import type { SearchItemTexts } from '../../../../i18n/search/entry-texts.js';
import type { BugSymptom } from '../../../../teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';
import type { ChallengeName } from '../../../../teaching/scenarios/challenge-names.js';
import { capitalizeName } from '../../../ui/formatting.js';

/**
 * Returns a bug's searchable texts, including its symptom. The search boxes in the Scenarios and "Break it" sheets both
 * use them.
 */
export function bugSearchTexts(bug: BugName, language: Language): SearchItemTexts {
  const { descriptions, bugKeywords, symptomKeywords } = bugLabWords[language];
  const { bugNames, safety } = loadedWords(language);
  const properties: Readonly<Partial<Record<BugSymptom, string>>> = safety.properties;
  const { breaks } = BUG_REPROS[bug];
  return {
    title: capitalizeName(bugNames[bug]),
    text: descriptions[bug],
    keywords: [properties[breaks], symptomKeywords[breaks], bugKeywords[bug]].join(', '),
  };
}

export function challengeSearchTexts(name: ChallengeName, language: Language): SearchItemTexts {
  const { title, goal } = scenarioWords[language].challengeDescriptions[name];
  return { title, text: goal, keywords: questionWords[language].kinds.challenge };
}
