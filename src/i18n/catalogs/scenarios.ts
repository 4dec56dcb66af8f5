import type { ScenarioName } from '../../teaching/scenarios/scenario-names.js';
import { enScenarios, type ScenarioWords } from '../en/scenarios.js';
import type { Language } from '../languages.js';
import { zhScenarios } from '../zh/scenarios.js';

/** The text of the scenarios, loaded with them. */
export const scenarioWords: Readonly<Record<Language, ScenarioWords>> = {
  en: enScenarios,
  zh: zhScenarios,
};

export function scenarioTitle(
  name: ScenarioName,
  { descriptions, challengeDescriptions }: ScenarioWords,
): string {
  return { ...descriptions, ...challengeDescriptions }[name].title;
}
