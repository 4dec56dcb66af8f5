import { fetched } from '../../ui/lazy-component.js';

export const loadPredict = () => import('./index.js');

export const PredictPanel = fetched(async () => (await loadPredict()).PredictPanel);
export const Question = fetched(async () => (await loadPredict()).Question);
