import type { Read } from '../../../core/history/schema.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/document.js';
import { decode } from '../../../formats/text-encoding.js';
import { fromFile, isMeantAsRun } from '../../../formats/run-file.js';
import { garbledIn } from '../../../formats/json-errors.js';
import { fromLink } from '../../../formats/link.js';
import { openPatiently } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { loadTraceReport } from '../trace-report/lazy.js';
import type { TraceFile } from '../../../external/traces/reading.js';
import { isApart } from '../../ui/has-side-panel.js';
import { keepFiles } from './kept-files.js';
import { rememberServed } from './served.js';
import { loadLesson } from '../lesson/lazy.js';

/**
 * Opens a run, or shows its problems and keeps the current one. Returns whether it was opened. `text` is given for
 * files, whose author can correct them, so their warnings are listed too.
 */
async function openResult(
  raftarium: Raftarium,
  result: Read<ScenarioDocument>,
  text: string | null,
): Promise<boolean> {
  raftarium.complain(result.ok ? [] : result.problems);
  if (!result.ok) return false;
  const problems = await openPatiently(raftarium, result.value);
  raftarium.complain(problems ?? []);
  if (problems?.length !== 0) return false;
  const { subject } = result.value;
  const isLesson = await takeLesson(raftarium);
  // Shows the file's description if there is a side panel for it, or if it states a challenge's goal.
  if (!isLesson && subject !== undefined && (isApart() || subject.challenge !== undefined))
    raftarium.turnTo('subject');
  // Without a description, the edited lines are what the run is about.
  if (subject === undefined && Object.keys(raftarium.run().origin.edits ?? {}).length > 0)
    raftarium.turnTo('code');
  const { ignored = [] } = result;
  const garbled = text === null ? null : garbledIn(text);
  const faults =
    isLesson && text !== null && subject !== undefined
      ? (await loadLesson()).faultsOfOwn(subject)
      : [];
  if (ignored.length > 0 || garbled !== null || faults.length > 0) {
    const { difference = null } = raftarium.store.getState().notes ?? {};
    raftarium.note({ ignored, difference, garbled, faults });
  }
  return true;
}

/** Opens the run after `#run=` in a link. */
export async function openLink(raftarium: Raftarium, text: string): Promise<boolean> {
  return openResult(raftarium, await fromLink(text), null);
}

/** A file from the user, or something that can be read like one. */
interface Given {
  readonly name: string;
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** For all files together. Their parsed content needs several times as much memory. */
export const MOST_READ = 100_000_000;

/**
 * Opens any files from the user: a saved run, or one or several files recorded by another Raft. Their content
 * decides which it is. Returns whether they were opened.
 */
export async function openFiles(raftarium: Raftarium, given: readonly Given[]): Promise<boolean> {
  const size = given.reduce((sum, file) => sum + file.size, 0);
  if (size > MOST_READ) {
    raftarium.complain([{ kind: 'too-large', most: MOST_READ }]);
    return false;
  }
  const files: TraceFile[] = [];
  for (const file of given) {
    // oxlint-disable-next-line no-await-in-loop
    const decoded = await decode(new Uint8Array(await file.arrayBuffer()), MOST_READ);
    if ('why' in decoded) {
      const { why } = decoded;
      raftarium.complain([
        why === 'packed'
          ? { kind: 'no-trace', file: file.name, why }
          : { kind: 'too-large', most: MOST_READ },
      ]);
      return false;
    }
    files.push({ name: file.name, text: decoded.text });
  }
  const [first] = files;
  if (first === undefined) return false;
  const { isTrace } = await import('../../../external/traces/reading.js');
  // For a run written by hand, the JSON error is reported.
  if (files.length === 1 && isMeantAsRun(first.text) && !isTrace(first.text)) {
    return openResult(raftarium, fromFile(first.text, size), first.text);
  }
  // The code that shows a recorded run is fetched while the files are read.
  void loadTraceReport();
  const { openTraces } = await import('../../store/traces.js');
  raftarium.complain([]);
  const problems = await openTraces(raftarium, files);
  raftarium.complain(problems);
  if (problems.length > 0) return false;
  void keepFiles(raftarium, files);
  return true;
}

export async function openFrom(
  raftarium: Raftarium,
  addresses: readonly string[],
): Promise<boolean> {
  const given = await Promise.all(addresses.map(fetched));
  const missing = addresses.filter((_, i) => given[i] === null);
  if (missing.length > 0) {
    raftarium.complain(missing.map((address) => ({ kind: 'not-fetched', address })));
    return false;
  }
  return openFiles(
    raftarium,
    given.filter((one) => one !== null),
  );
}

/** Opens the file after `?lesson=`. */
export async function openServed(raftarium: Raftarium, file: string): Promise<boolean> {
  const isOpen = await openFrom(raftarium, [file]);
  const lesson = raftarium.store.getState().subject?.lesson;
  if (isOpen && lesson !== undefined) rememberServed(lesson, file);
  return isOpen;
}

/** Fetches a file without sending any other information. Null if there is none. */
async function fetched(address: string): Promise<Given | null> {
  try {
    const answer = await fetch(address, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      // Corrections take effect at once.
      cache: 'no-cache',
    });
    if (!answer.ok) return null;
    const blob = await answer.blob();
    const name = decodeURIComponent(address.split(/[?#]/)[0]?.split('/').at(-1) ?? address);
    return { name, size: blob.size, arrayBuffer: () => blob.arrayBuffer() };
  } catch {
    return null;
  }
}

/** Continues a lesson where the learner stopped. Returns whether there was one. */
async function takeLesson(raftarium: Raftarium): Promise<boolean> {
  const { subject } = raftarium.store.getState();
  if (subject?.lesson === undefined) return false;
  (await loadLesson()).resume(raftarium, subject);
  return true;
}
