export { ReplacedWrongStepNotice } from './replaced-wrong-step-notice.js';
export { TraceReportPanel } from './trace-report-panel.js';
