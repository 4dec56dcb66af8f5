import { fetched } from '../../ui/lazy-component.js';

export const loadCauses = () => import('./index.js');

export const CausesPanel = fetched(async () => (await loadCauses()).CausesPanel);
export const LitCells = fetched(async () => (await loadCauses()).LitCells, null);
export const Asked = fetched(async () => (await loadCauses()).Asked);
export const LitSpots = fetched(async () => (await loadCauses()).LitSpots, null);
export const LitLanes = fetched(async () => (await loadCauses()).LitLanes, null);
export const LitTimeline = fetched(async () => (await loadCauses()).LitTimeline, null);
export const LitStage = fetched(async () => (await loadCauses()).LitStage, null);
export const StepNumbers = fetched(async () => (await loadCauses()).StepNumbers, null);
