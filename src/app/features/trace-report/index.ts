export { AvoidedWrongStepNote } from './righted.js';
export { TraceReportPanel } from './verdict.js';
export { WrongStepHeadline } from './wrong-step.js';
