import { enTraceReport, type TraceReportWords } from '../en/trace-report.js';
import type { Language } from '../languages.js';
import { zhTraceReport } from '../zh/trace-report.js';

/** The texts of the report on a recorded run. They are loaded with recorded runs. */
export const traceReportWords: Readonly<Record<Language, TraceReportWords>> = {
  en: enTraceReport,
  zh: zhTraceReport,
};
