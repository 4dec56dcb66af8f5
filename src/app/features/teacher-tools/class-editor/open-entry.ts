/* The editor opens an item in a store of its own, so that the lecturer's run stays as it is. */
import { parseRunFile } from '../../../../formats/run-file.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { hasChallengeGoal } from '../../../../teaching/scenarios/scenario-names.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { DEFAULT_RUN_ORIGIN } from '../../../store/runs/default-run.js';
import { openRunDocumentWithProgress } from '../../../store/runs/run-document.js';
import type { AppState } from '../../../store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';
import type { HandOutPart } from '../../sharing/hand-out/hand-out-pages.js';
import { handOutPartOfItem } from '../../sharing/hand-out/class-part.js';
import { readLinkedItem } from '../../presenting/class/linked-item.js';
import { openClassItem } from '../../presenting/class/open-class-item.js';
import { itemOfEntry, type ClassEntry } from './class-storage.js';

const NO_STOPS: readonly StoryStop[] = [];

export const editableStopsOf = ({ runDescription }: AppState): readonly StoryStop[] =>
  runDescription?.outline === undefined || hasChallengeGoal(runDescription)
    ? NO_STOPS
    : runDescription.outline.stops;

/** Returns an entry's edited scenario, if its link does not contain that version yet. */
export function unpackedDocumentOf({ file }: ClassEntry): ScenarioDocument | undefined {
  const parsed = file === undefined ? undefined : parseRunFile(file, file.length);
  return parsed?.ok === true ? parsed.value : undefined;
}

/** Returns an entry as a part of the hand-out, with its latest edits. */
export function handOutPartOf(entry: ClassEntry, title: string): HandOutPart {
  const part = handOutPartOfItem(itemOfEntry(entry), title);
  return {
    ...part,
    async open(scratch) {
      const unpacked = unpackedDocumentOf(entry);
      await (unpacked ? openRunDocumentWithProgress(scratch, unpacked) : part.open(scratch));
    },
  };
}

/** Opens an entry's run or logs in a new store. A lesson is not opened, because that would record progress. */
export async function openClassEntry(page: Raftarium, entry: ClassEntry): Promise<Raftarium> {
  const scratch = createRaftarium(DEFAULT_RUN_ORIGIN, page.store.getState().preferences);
  const [item, unpacked] = [itemOfEntry(entry), unpackedDocumentOf(entry)];
  const { document, logSheet } = 'kind' in item ? await readLinkedItem(item) : {};
  if (unpacked !== undefined) await openRunDocumentWithProgress(scratch, unpacked);
  else if (logSheet !== undefined) scratch.showLogSheet(logSheet);
  else if (!('lesson' in item) && document?.runDescription?.lesson === undefined)
    await openClassItem(scratch, item, 1, () => {});
  scratch.select(null);
  return scratch;
}
