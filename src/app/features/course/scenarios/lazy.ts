import { lazyComponent, lazyModule } from '../../../ui/lazy-component.js';

const scenarios = lazyModule(() => import('./index.js'));

export const loadScenarios = scenarios.load;
export const loadRecordings = () => import('./open-recording.js');

export const QuestionTitle = lazyComponent(
  async () => (await import('./question-title.js')).QuestionTitle,
  null,
);
export const CatalogRunTitle = scenarios.component((module) => module.CatalogRunTitle, null);
export const RunDescriptionCard = scenarios.component((module) => module.RunDescriptionCard);
export const ScenarioButtons = scenarios.component((module) => module.ScenarioButtons, null);
export const ScenarioHeadline = scenarios.component((module) => module.ScenarioHeadline);
export const ChallengeGoalButton = scenarios.component((module) => module.ChallengeGoalButton);
export const ChallengeSolvedButton = scenarios.component(
  (module) => module.ChallengeSolvedButton,
  null,
);
