export { ReplacedWrongStepNotice } from './avoided-step.js';
export { TraceReportPanel } from './trace-report-panel.js';
export { WrongStepHeadline } from './wrong-step-headline.js';
