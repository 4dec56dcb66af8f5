export { PredictionPanel } from './panel.js';
export { togglePredictionMode } from './predicting.js';
export { PredictionHeadline } from './question.js';
