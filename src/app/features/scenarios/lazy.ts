import { lazyComponent } from '../../ui/lazy-component.js';

export const loadScenarios = () => import('./index.js');

export const ScenarioGallery = lazyComponent(
  async () => (await import('./scenario-gallery.js')).ScenarioGallery,
);
export const RunTitle = lazyComponent(async () => (await loadScenarios()).RunTitle, null);
export const RunDescriptionCard = lazyComponent(
  async () => (await loadScenarios()).RunDescriptionCard,
);
export const RunIntroHeadline = lazyComponent(async () => (await loadScenarios()).RunIntroHeadline);
export const ScenarioButtons = lazyComponent(
  async () => (await loadScenarios()).ScenarioButtons,
  null,
);
export const StopHeadline = lazyComponent(async () => (await loadScenarios()).StopHeadline);
export const ChallengeList = lazyComponent(async () => (await loadScenarios()).ChallengeList);
