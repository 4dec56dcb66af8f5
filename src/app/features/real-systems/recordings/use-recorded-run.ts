import { RecordedRun } from '../../../../external/trace-replay/recorded-run.js';
import { traceFindingWords } from '../../../../i18n/catalogs/trace-findings.js';
import type { TraceFileLocation } from '../../../../external/traces/trace.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';

/** The recorded run on the page; null if the page shows something else. */
export function useRecordedRun(): RecordedRun | null {
  const { raftarium } = useApp();
  const run = useAppState(() => raftarium.run());
  return run instanceof RecordedRun ? run : null;
}

/** Returns a function that formats a location in a trace: its line and, if there are several files, the file. */
export function useTraceLocationFormatter(
  run: RecordedRun | null,
): (location: TraceFileLocation) => string {
  const words = useLocalizedCatalog(traceFindingWords);
  const files = run?.report.files ?? [];
  return (location) =>
    words.place(location, files.length > 1 ? (files[location.file - 1] ?? null) : null);
}
