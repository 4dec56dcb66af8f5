import type { ValidationResult } from '../../../../core/history/validation.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { decodeTextFile, toDecodeProblem } from '../../../../formats/decode-text-file.js';
import {
  parseRunFile,
  looksLikeRunFile,
  looksLikeClassFile,
} from '../../../../formats/run-file.js';
import { findUndecodableCharacter } from '../../../../formats/diagnose-json-errors.js';
import { decodeRunLink } from '../../../../formats/run-link.js';
import { openRunDocumentWithProgress } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { fetchFile, type InputFile } from '../../../urls/fetch-file.js';
import { loadClass } from '../../presenting/class/lazy.js';
import { loadTraceReport } from '../../real-systems/recordings/lazy.js';
import type { TraceInputFile } from '../../../../external/traces/parse-trace.js';
import { MAX_RECORDING_BYTES } from '../../../../external/traces/trace-format.js';
import { precompressTraceFiles } from '../../../store/runs/stored-trace-files.js';
import { rememberRemoteLessonUrl } from '../../../urls/remote-lesson-link.js';
import { loadLesson } from '../../course/lesson/lazy.js';
import { SHOWN_RULES_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';

/**
 * Returns whether a document has edited rules, but nothing to watch or read. Such a document opens in Break it. The
 * links from "Ask your class" are of this kind.
 */
function hasOnlyEdits({ run, runDescription, says }: ScenarioDocument): boolean {
  const { edits = {}, agenda = [] } = run.origin;
  const hasEvents =
    agenda.length > 0 ||
    run.branches.some(({ events, actions }) => events > 0 || actions.length > 0);
  return Object.keys(edits).length > 0 && !hasEvents && (runDescription ?? says) === undefined;
}

/**
 * Opens a parsed run, and returns whether that succeeded. If the run is invalid, its problems are shown and the current
 * run stays open. `text` is the file's content, or null for a link. Warnings are listed only for a file, because its
 * author can correct it.
 */
async function openParsedRun(
  raftarium: Raftarium,
  result: ValidationResult<ScenarioDocument>,
  text: string | null,
): Promise<boolean> {
  raftarium.showProblems(result.ok ? [] : result.problems);
  if (!result.ok) return false;
  const problems = await openRunDocumentWithProgress(raftarium, result.value);
  raftarium.showProblems(problems ?? []);
  if (problems?.length !== 0) return false;
  const { runDescription } = result.value;
  const isLesson = await resumeIfLesson(raftarium);
  // Shows the file's description if there is a side panel for it, or if it states a challenge's goal.
  if (!isLesson && runDescription !== undefined) raftarium.selectTab('story');
  if (hasOnlyEdits(result.value)) {
    raftarium.drafts.write(SHOWN_RULES_DRAFT_KEY, undefined);
    raftarium.toggleSheet('break-it');
  }
  const { ignored = [] } = result;
  const garbled = text === null ? null : findUndecodableCharacter(text);
  const lessonProblems =
    isLesson && text !== null && runDescription !== undefined
      ? (await loadLesson()).findLessonFileNotes(runDescription)
      : [];
  if (ignored.length > 0 || garbled !== null || lessonProblems.length > 0) {
    const { difference = null, disks = [] } = raftarium.store.getState().loadNotes ?? {};
    raftarium.setLoadNotes({ ignored, difference, disks, garbled, faults: lessonProblems });
  }
  return true;
}

/** Opens the run after `#run=` in a link. */
export async function openRunLink(raftarium: Raftarium, text: string): Promise<boolean> {
  const isOpen = await openParsedRun(raftarium, await decodeRunLink(text), null);
  if (isOpen) raftarium.offerToWatchFromStart();
  return isOpen;
}

/** The size limit for all opened files together. Their parsed content needs several times as much memory. */
export const MAX_OPENED_BYTES = 100_000_000;

/** Saved events need far less memory for their size, so they may be as large as a live run that the page saves. */
async function sizeLimitFor(inputs: readonly InputFile[]): Promise<number> {
  const beginnings = await Promise.all(
    inputs.map(async (file) => (file instanceof Blob ? file.slice(0, 6).text() : '')),
  );
  const areEvents = beginnings.every((text) => /^(?:data|id|retry)?:/.test(text));
  return areEvents ? MAX_RECORDING_BYTES : MAX_OPENED_BYTES;
}

const isEditingClass = ({ store }: Raftarium): boolean => store.getState().sheet === 'class';

/** Also true for a damaged class file, so that its author sees the JSON errors. */
const mayBeClassFile = (text: string): boolean => text.includes('"items"');

/**
 * Opens any files from the user: a saved run, classes, or one or several files recorded by another Raft. Their content
 * decides which it is. Returns whether they were opened.
 */
export async function openUserFiles(
  raftarium: Raftarium,
  inputs: readonly InputFile[],
): Promise<boolean> {
  const size = inputs.reduce((sum, file) => sum + file.size, 0);
  const maxBytes = size > MAX_OPENED_BYTES ? await sizeLimitFor(inputs) : MAX_OPENED_BYTES;
  if (size > maxBytes) {
    raftarium.showProblems([{ kind: 'too-large', most: maxBytes }]);
    return false;
  }
  const files: TraceInputFile[] = [];
  let bytesLeft = maxBytes;
  for (const file of inputs) {
    const decoded = await decodeTextFile(new Uint8Array(await file.arrayBuffer()), bytesLeft);
    if ('why' in decoded) {
      raftarium.showProblems([toDecodeProblem(decoded.why, file.name, maxBytes)]);
      return false;
    }
    files.push({ name: file.name, text: decoded.text });
    bytesLeft -= decoded.text.length;
  }
  const [first] = files;
  if (first === undefined) return false;
  const texts = files.map(({ text }) => text);
  // Plan a class takes only classes, because anything else would replace the run behind it unseen.
  if (isEditingClass(raftarium) && !texts.every(mayBeClassFile)) {
    raftarium.showProblems([{ kind: 'not-a-class' }]);
    return false;
  }
  if (isEditingClass(raftarium) || texts.some(looksLikeClassFile))
    return (await loadClass()).openClassFiles(raftarium, texts, inputs[0]?.url);
  const { looksLikeTrace } = await import('../../../../external/traces/parse-trace.js');
  // Parse anything that resembles a run file as one, so that the author of a handwritten file sees its JSON errors.
  if (files.length === 1 && looksLikeRunFile(first.text) && !looksLikeTrace(first.text)) {
    return openParsedRun(raftarium, parseRunFile(first.text, size), first.text);
  }
  // The code that shows a recorded run is fetched while the files are read.
  void loadTraceReport();
  const { openTraceFiles } = await import('../../../store/runs/open-traces.js');
  raftarium.showProblems([]);
  const problems = await openTraceFiles(raftarium, files);
  raftarium.showProblems(problems);
  if (problems.length > 0) return false;
  void precompressTraceFiles(raftarium, files);
  return true;
}

const PASTED_FILE_NAME = '📋';

export async function openPastedText(raftarium: Raftarium, text: string): Promise<boolean> {
  if (isEditingClass(raftarium) && (await (await loadClass()).openPastedClassLink(raftarium, text)))
    return true;
  return openUserFiles(raftarium, [new File([text], PASTED_FILE_NAME)]);
}

export async function openFilesFromUrls(
  raftarium: Raftarium,
  urls: readonly string[],
): Promise<boolean> {
  const results = await Promise.all(urls.map((url) => fetchFile(url, MAX_OPENED_BYTES)));
  if (results.every((result) => result.ok))
    return openUserFiles(
      raftarium,
      results.map(({ value }) => value),
    );
  raftarium.showProblems(results.flatMap((result) => (result.ok ? [] : result.problems)));
  return false;
}

/** Opens the file after `?lesson=`. */
export async function openRemoteLesson(raftarium: Raftarium, file: string): Promise<boolean> {
  const isOpen = await openFilesFromUrls(raftarium, [file]);
  const lesson = raftarium.store.getState().runDescription?.lesson;
  if (isOpen && lesson !== undefined) rememberRemoteLessonUrl(lesson, file);
  return isOpen;
}

/** Continues a lesson where the learner stopped. Returns whether there was one. */
async function resumeIfLesson(raftarium: Raftarium): Promise<boolean> {
  const { runDescription } = raftarium.store.getState();
  if (runDescription?.lesson === undefined) return false;
  const run = raftarium.run();
  const { resumeLesson } = await loadLesson();
  // Resume only if the user has not opened another run while the lesson code was loading.
  if (raftarium.run() === run) resumeLesson(raftarium, runDescription);
  return true;
}
