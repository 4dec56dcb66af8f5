import { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import { judgeWords } from '../../../i18n/catalogs/judge.js';
import type { Place } from '../../../external/traces/trace.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';

/** The recorded run on the page; null if the page shows something else. */
export function useRecorded(): RecordedRun | null {
  const { raftarium } = useApp();
  const run = useSlice(() => raftarium.run());
  return run instanceof RecordedRun ? run : null;
}

/** Returns a function that formats a location in a trace: its line and, if there are several files, the file. */
export function usePlaces(run: RecordedRun | null): (place: Place) => string {
  const words = useWordsOf(judgeWords);
  const files = run?.report.files ?? [];
  return (place) => words.place(place, files.length > 1 ? (files[place.file - 1] ?? null) : null);
}
