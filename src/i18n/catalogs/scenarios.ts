import type { ScenarioName } from '../../teaching/scenarios/names.js';
import { enScenarios, type ScenarioWords } from '../en/scenarios.js';
import type { Language } from '../languages.js';
import { zhScenarios } from '../zh/scenarios.js';

/** Loaded with the scenarios. */
export const scenarioWords: Readonly<Record<Language, ScenarioWords>> = {
  en: enScenarios,
  zh: zhScenarios,
};

export function titleOf(name: ScenarioName, { stories, tasks }: ScenarioWords): string {
  return { ...stories, ...tasks }[name].title;
}
