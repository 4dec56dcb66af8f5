import { recordedWords } from '../../../i18n/catalogs/recorded.js';
import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { inAllLanguages } from '../../../i18n/catalogs/in-all.js';
import { recordings, type RecordingName } from '../../../teaching/scenarios/recordings.js';
import type { Raftarium } from '../../store/store.js';
import { keepFiles } from '../share/kept-files.js';
import { loadTraceReport } from '../trace-report/lazy.js';
import { isApart } from '../../ui/has-side-panel.js';

/** Opens a recorded run that comes with the page, at its beginning. Returns whether it was opened. */
export async function openRecording(
  raftarium: Raftarium,
  name: RecordingName,
  plays: boolean,
): Promise<boolean> {
  const { language } = raftarium.store.getState().preferences;
  const { title } = scenarioWords[language].recorded.stories[name];
  // The code that shows a recorded run is fetched meanwhile.
  void loadTraceReport();
  const [{ openTraces }, file] = await Promise.all([
    import('../../store/traces.js'),
    recordings[name](),
  ]);
  const files = [{ name: title, text: file.default.text }];
  const problems = await openTraces(raftarium, files);
  raftarium.complain(problems);
  if (problems.length > 0 || !introduce(raftarium, name)) return false;
  void keepFiles(raftarium, files);
  // Skips the silence before its first event.
  raftarium.seek(1);
  if (plays) raftarium.play();
  return true;
}

/**
 * Gives the open run this recording's title and description. Returns false if another run is open, because the user has
 * cancelled.
 */
export function introduce(raftarium: Raftarium, name: RecordingName): boolean {
  const { store } = raftarium;
  if (!raftarium.run().isSeen) return false;
  const title = inAllLanguages(scenarioWords, ({ recorded }) => recorded.stories[name].title);
  const watch = inAllLanguages(recordedWords, (words) => words.watch[name]);
  raftarium.tellSubject({ name: null, recording: name, title, watch, expect: null });
  // Its messages take 300 ms.
  raftarium.setSpeed(1);
  // As in other scenarios, the description must not replace the log or reveal the ending in a lecture.
  if (!isApart() || store.getState().presenting) raftarium.turnTo('log');
  return true;
}
