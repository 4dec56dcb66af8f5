import type { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import type { TraceFileLocation } from '../../../external/traces/trace.js';
import {
  formatFinding,
  formatFindingRule,
  traceFindingWords,
} from '../../../i18n/catalogs/trace-findings.js';
import type { Language } from '../../../i18n/languages.js';
import type { LocalizedText } from '../../../teaching/scenarios/localized-text.js';
import type { RecordingFinding } from '../../../teaching/scenarios/run-description.js';

/** Formats a location in a trace: its line and, if there are several files, the file. */
export const formatTraceLocation = (
  location: TraceFileLocation,
  files: readonly string[],
  language: Language,
): string =>
  traceFindingWords[language].place(
    location,
    files.length > 1 ? (files[location.file - 1] ?? null) : null,
  );

const formatInAllLanguages = (format: (language: Language) => string): LocalizedText =>
  Object.fromEntries(
    (Object.keys(traceFindingWords) as Language[]).map((language) => [language, format(language)]),
  );

/** Describes the most serious finding at an event in every language. Returns null if there is none. */
export function describeFindingAt(run: RecordedRun, event: number): RecordingFinding | null {
  const finding = run.findingAt(event);
  if (finding === null) return null;
  return {
    text: formatInAllLanguages((language) =>
      formatFinding(finding, language, ({ place }) =>
        formatTraceLocation(place, run.report.files, language),
      ),
    ),
    rule: formatInAllLanguages((language) => formatFindingRule(finding, language)),
  };
}
