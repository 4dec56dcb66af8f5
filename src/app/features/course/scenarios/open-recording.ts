import { traceReportWords } from '../../../../i18n/catalogs/trace-report.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import {
  BUILT_IN_TRACE_LOADERS,
  type BuiltInTraceName,
} from '../../../../teaching/scenarios/built-in-trace-loaders.js';
import { RECORDING_STOPS } from '../../../../teaching/scenarios/recording-stops.js';
import { numberStops } from '../../../../teaching/story/scenario-outline.js';
import { activeStops } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { precompressTraceFiles } from '../../../store/runs/stored-trace-files.js';
import { loadTraceReport } from '../../real-systems/recordings/lazy.js';

/** Opens a recorded run that comes with the page, paused at its beginning. Returns whether it was opened. */
export async function openBundledRecording(
  raftarium: Raftarium,
  name: BuiltInTraceName,
): Promise<boolean> {
  const { language } = raftarium.store.getState().preferences;
  const { title } = scenarioWords[language].recorded.descriptions[name];
  // The code that shows a recorded run is fetched meanwhile.
  void loadTraceReport();
  const [{ openTraceFiles }, file] = await Promise.all([
    import('../../../store/runs/open-traces.js'),
    BUILT_IN_TRACE_LOADERS[name](),
  ]);
  const files = [{ name: title, text: file.default.text }];
  const problems = await openTraceFiles(raftarium, files);
  raftarium.showProblems(problems);
  if (problems.length > 0 || !showRecordingDescription(raftarium, name)) return false;
  void precompressTraceFiles(raftarium, files);
  const [start] = activeStops(raftarium.store.getState());
  if (start !== undefined) raftarium.goToStop(start);
  raftarium.showDescription();
  return true;
}

/**
 * Gives the open run this recording's title, description and stops. Returns false if another run is open, because the user has
 * cancelled.
 */
export function showRecordingDescription(raftarium: Raftarium, name: BuiltInTraceName): boolean {
  if (!raftarium.run().isRecorded) return false;
  const title = inAllLanguages(scenarioWords, ({ recorded }) => recorded.descriptions[name].title);
  const watch = inAllLanguages(traceReportWords, (words) => words.watch[name]);
  const { from, stops, end } = RECORDING_STOPS[name];
  const outline = { script: [], recordedUntil: 0, stops: numberStops({ at: from }, stops, end) };
  raftarium.setRunDescription({ name: null, recording: name, title, watch, expect: null, outline });
  // Seek to the same time, so that the store finds the current stop in the new outline.
  raftarium.seekTime(raftarium.playhead().time);
  // Play in real time, because the recording's messages take 300 ms.
  raftarium.setSpeed(1);
  return true;
}
