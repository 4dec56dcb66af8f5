import { deepEqual } from 'fast-equals';
import { throwUnexpectedValue } from '../../../../core/history/validation.js';
import { toRunFileJson } from '../../../../core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import type { RunData } from '../../../../core/history/run.js';
import { parseRunFile } from '../../../../formats/run-file.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../../../teaching/scenarios/scenario-document.js';
import { lessonToolOf } from '../../../store/state/app-state.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import { isFreePlay } from '../../../store/modes/mode-stack.js';
import { openRunDocumentWithProgress, toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { withTrialKept } from '../../course/lesson/lesson-audience.js';
import { openLessonStep } from '../../course/lesson/lesson-runner.js';
import { LESSON_EDIT_KEY, type LessonEdit } from '../../course/progress/lesson-edit.js';
import { asTrialLesson } from '../../course/progress/progress-stores.js';

/**
 * The storage key for the lesson or scenario that was last edited. The value is the JSON file, including the run. A
 * file that does not open, such as a later release's, is not this tab's draft, so no edit replaces it.
 */
export const LESSON_DRAFT_KEY: DraftKey<string> = {
  name: 'lesson',
  outlastsTab: true,
  validate(file, path) {
    const isUsable = typeof file === 'string' && (!file.startsWith('{') || parseFile(file));
    return isUsable ? file : throwUnexpectedValue(path, 'text');
  },
};

export const EMPTY_DESCRIPTION: RunDescription = {
  name: null,
  title: null,
  watch: null,
  expect: null,
};

const fileOf = (document: ScenarioDocument): string => JSON.stringify(scenarioToJson(document));

function parseFile(file: string | undefined): ScenarioDocument | undefined {
  const parsed = file === undefined ? null : parseRunFile(file, file.length);
  return parsed?.ok === true ? parsed.value : undefined;
}

/** Leaves lesson mode. It sets the state directly, because `setTool(null)` would keep the lesson's tool. */
function stopTakingLesson({ store }: Raftarium): void {
  if (lessonToolOf(store.getState().tool) !== undefined) store.setState({ tool: null });
}

/** Applies an edited description to the run, and saves both as the lesson draft, unless that draft would not open. */
export function saveEditedDescription(raftarium: Raftarium, runDescription: RunDescription): void {
  if (runDescription.lesson === undefined) stopTakingLesson(raftarium);
  raftarium.setRunDescription(withTrialKept(raftarium.store.getState(), runDescription));
  const { lesson, title, watch, marks = {} } = runDescription;
  const isEmpty = (lesson ?? title ?? watch) === null && Object.keys(marks).length === 0;
  const file = isEmpty ? undefined : fileOf({ ...toRunDocument(raftarium), runDescription });
  if (isEmpty || parseFile(file) !== undefined) raftarium.drafts.write(LESSON_DRAFT_KEY, file);
}

/** Returns the saved lesson draft, unless the open run already has the same description. */
export function findUnopenedLessonDraft({
  drafts,
  store,
}: Raftarium): ScenarioDocument | undefined {
  const draft = parseFile(drafts.read(LESSON_DRAFT_KEY));
  const { runDescription } = store.getState();
  if (draft === undefined || runDescription === null) return draft;
  // Saving and parsing drops what a file does not keep.
  const open = parseFile(fileOf({ ...draft, runDescription }));
  const name = runDescription.lesson?.name;
  // An edit that would not open has left its lesson's earlier draft in place.
  const isAhead = open === undefined && name != null && name === draft.runDescription?.lesson?.name;
  return isAhead || deepEqual(open?.runDescription, draft.runDescription) ? undefined : draft;
}

/** Returns a run's origin and commands, which are equal for runs that differ only in how far they have played. */
function commandsOf({ origin, branches }: RunData): unknown {
  const run = { origin, branches: branches.map((branch) => ({ ...branch, events: 0 })) };
  return toRunFileJson(run, RUN_FILE_DEFAULTS.view);
}

/** Restores the draft's description to the open run, if the draft was made from this run. */
export function reattachLessonDraft(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const isBlank = isFreePlay(state) || state.runDescription === EMPTY_DESCRIPTION;
  const draft = findUnopenedLessonDraft(raftarium);
  if (!isBlank || draft?.runDescription === undefined) return;
  const run = raftarium.run().toData();
  const hasPlayedAsFar = draft.run.branches.every(
    ({ events }, i) => events <= (run.branches[i]?.events ?? 0),
  );
  if (hasPlayedAsFar && deepEqual(commandsOf(run), commandsOf(draft.run)))
    raftarium.setRunDescription(draft.runDescription);
}

/** Opens the editor with the draft, in the draft's own run. */
export async function openLessonDraft(raftarium: Raftarium): Promise<void> {
  reattachLessonDraft(raftarium);
  const draft = findUnopenedLessonDraft(raftarium);
  const problems = draft === undefined ? [] : await openRunDocumentWithProgress(raftarium, draft);
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (raftarium.store.getState().sheet !== 'make') raftarium.toggleSheet('make');
}

/** Removes the draft, also from the open run. Returns what `restoreLessonDraft` needs besides the file. */
export function discardLessonDraft(raftarium: Raftarium): LessonEdit | undefined {
  const edit = raftarium.drafts.read(LESSON_EDIT_KEY);
  if (findUnopenedLessonDraft(raftarium) === undefined)
    saveEditedDescription(raftarium, EMPTY_DESCRIPTION);
  else raftarium.drafts.write(LESSON_DRAFT_KEY, undefined);
  raftarium.drafts.write(LESSON_EDIT_KEY, undefined);
  return edit;
}

/** Opens a discarded draft again. If the editor's question was open, it still is. */
export async function restoreLessonDraft(
  raftarium: Raftarium,
  file: string,
  edit: LessonEdit | undefined,
): Promise<void> {
  raftarium.drafts.write(LESSON_EDIT_KEY, edit);
  raftarium.drafts.write(LESSON_DRAFT_KEY, file);
  await openLessonDraft(raftarium);
}

/** Shows the lesson as a new learner sees it, and stores nothing. Exit returns to the editor. */
export function previewLessonAsLearner(raftarium: Raftarium, runDescription: RunDescription): void {
  // Leave any lesson in progress first, or it would continue in the author's run.
  stopTakingLesson(raftarium);
  const suspended = raftarium.captureRun();
  openLessonStep(raftarium, asTrialLesson(runDescription), 0);
  if (raftarium.run() !== suspended.position.run)
    raftarium.showDemonstration(suspended, { sheet: 'make' });
}
