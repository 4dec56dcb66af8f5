import { enTraceReport, type TraceReportWords } from '../en/trace-report.js';
import type { Language } from '../languages.js';
import { zhTraceReport } from '../zh/trace-report.js';

/** Loaded with recorded runs. */
export const traceReportWords: Readonly<Record<Language, TraceReportWords>> = {
  en: enTraceReport,
  zh: zhTraceReport,
};
