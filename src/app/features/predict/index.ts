export { PredictPanel } from './panel.js';
export { togglePredicting } from './predicting.js';
export { Question } from './question.js';
