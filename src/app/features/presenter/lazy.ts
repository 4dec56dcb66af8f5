import { fetched } from '../../ui/lazy-component.js';

export const loadPresenter = () => import('./index.js');

export const ClassPlan = fetched(async () => (await loadPresenter()).ClassPlan);
export const ClassOrder = fetched(async () => (await loadPresenter()).ClassOrder);
export const WayOut = fetched(async () => (await loadPresenter()).WayOut, null);
export const Sign = fetched(async () => (await loadPresenter()).Sign);
export const WayHome = fetched(async () => (await loadPresenter()).WayHome, null);
