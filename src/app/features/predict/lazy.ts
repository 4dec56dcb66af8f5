import { fetched } from '../../ui/lazy-component.js';

/* Fetched when the user first predicts. */
export const PredictPanel = fetched(async () => (await import('./panel.js')).PredictPanel);
