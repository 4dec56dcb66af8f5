import { fetched } from '../../ui/lazy-component.js';

export const loadScenarios = () => import('./index.js');

export const ScenarioList = fetched(async () => (await loadScenarios()).ScenarioList);
export const ScenarioTitle = fetched(async () => (await loadScenarios()).ScenarioTitle, null);
export const SubjectCard = fetched(async () => (await loadScenarios()).SubjectCard);
export const Caption = fetched(async () => (await loadScenarios()).Caption);
export const Challenges = fetched(async () => (await loadScenarios()).Challenges);
