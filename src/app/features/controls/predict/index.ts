export { PredictionPanel } from './prediction-panel.js';
export { continuePredicting, togglePredictionMode } from './prediction-mode.js';
export { PredictionHeadline } from './prediction-headline.js';
