import { enTraceReport, type TraceReportWords } from '../en/recorded.js';
import type { Language } from '../languages.js';
import { zhTraceReport } from '../zh/recorded.js';

/** Loaded with recorded runs. */
export const traceReportWords: Readonly<Record<Language, TraceReportWords>> = {
  en: enTraceReport,
  zh: zhTraceReport,
};
