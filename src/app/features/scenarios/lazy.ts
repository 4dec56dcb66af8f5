import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./parts.js');

/* Fetched when the user opens the list or a scenario. */
export const ScenarioList = fetched(async () => (await load()).ScenarioList);
export const ScenarioTitle = fetched(async () => (await load()).ScenarioTitle, null);
export const SubjectCard = fetched(async () => (await load()).SubjectCard);
export const Caption = fetched(async () => (await load()).Caption);
export const Challenges = fetched(async () => (await load()).Challenges);
