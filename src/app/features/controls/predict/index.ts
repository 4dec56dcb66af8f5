export { PredictionPanel } from './prediction-panel.js';
export { togglePredictionMode } from './prediction-mode.js';
export { PredictionHeadline } from './prediction-headline.js';
