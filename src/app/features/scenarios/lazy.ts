import { lazyComponent } from '../../ui/lazy-component.js';

export const loadScenarios = () => import('./index.js');

export const ScenarioList = lazyComponent(async () => (await loadScenarios()).ScenarioList);
export const ScenarioTitle = lazyComponent(async () => (await loadScenarios()).ScenarioTitle, null);
export const RunDescriptionCard = lazyComponent(
  async () => (await loadScenarios()).RunDescriptionCard,
);
export const BookmarkCaption = lazyComponent(async () => (await loadScenarios()).BookmarkCaption);
export const ChallengesDialog = lazyComponent(async () => (await loadScenarios()).ChallengesDialog);
