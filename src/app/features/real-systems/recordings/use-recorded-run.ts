import { RecordedRun } from '../../../../external/trace-replay/recorded-run.js';
import type { TraceFileLocation } from '../../../../external/traces/trace.js';
import { formatTraceLocation } from '../../../store/runs/describe-finding.js';
import { useApp, useAppState } from '../../../ui/app-context.js';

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
  const language = useAppState(({ preferences }) => preferences.language);
  const files = run?.report.files ?? [];
  return (location) => formatTraceLocation(location, files, language);
}
