import { isJsonObject } from '../../../../core/history/json-validators.js';
import { toRunFileJson } from '../../../../core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import type { Origin } from '../../../../core/simulation/world.js';
import { resultChecksum } from '../../../../formats/lesson-result.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import type { AppState } from '../../../store/state/app-state.js';
import { textDraftKey, type DraftKey } from '../../../store/state/drafts.js';

/**
 * Returns the storage key for the note that the user is writing about a run. The key is a checksum of the run, so the
 * note survives a reload and is never sent with another run. It includes the user's actions, because nothing else
 * distinguishes two runs of one scenario.
 */
export function noteDraftKey(
  origin: Origin,
  runDescription: AppState['runDescription'],
  actions: AppState['branch']['actions'],
): DraftKey<string> {
  const content = [
    toRunFileJson({ origin, branches: [] }, RUN_FILE_DEFAULTS.view),
    runDescription?.name ?? runDescription?.title,
    actions.map(({ timed }) => timed),
  ];
  const checksum = resultChecksum(JSON.stringify(content, withSortedFields));
  return textDraftKey(`share.note.${checksum}`, SCENARIO_LIMITS.says);
}

/** Sorts an object's fields, whose order can change when a run is saved and opened again. */
function withSortedFields(_: string, value: unknown): unknown {
  return isJsonObject(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => a.localeCompare(b)))
    : value;
}
