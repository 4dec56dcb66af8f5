import { lazyComponent } from '../../ui/lazy-component.js';

export const loadScenarios = () => import('./index.js');

export const ScenarioGallery = lazyComponent(
  async () => (await import('./scenario-gallery.js')).ScenarioGallery,
);
export const ScenarioTitle = lazyComponent(async () => (await loadScenarios()).ScenarioTitle, null);
export const RunDescriptionCard = lazyComponent(
  async () => (await loadScenarios()).RunDescriptionCard,
);
export const DescriptionHeadline = lazyComponent(
  async () => (await loadScenarios()).DescriptionHeadline,
);
export const ScenarioButtons = lazyComponent(
  async () => (await loadScenarios()).ScenarioButtons,
  null,
);
export const BookmarkCaption = lazyComponent(async () => (await loadScenarios()).BookmarkCaption);
export const ChallengeList = lazyComponent(async () => (await loadScenarios()).ChallengeList);
