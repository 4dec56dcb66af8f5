export { Righted } from './righted.js';
export { RecordedVerdict } from './verdict.js';
export { WrongStep } from './wrong-step.js';
