import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadPredict = () => import('./index.js');

export const PredictionPanel = lazyComponent(async () => (await loadPredict()).PredictionPanel);
export const PredictionHeadline = lazyComponent(
  async () => (await loadPredict()).PredictionHeadline,
);
