import type { BranchData, Run } from '../../../core/history/run.js';
import type { RecordedRun, Report } from '../../../external/trace-replay/recorded-run.js';
import { deflate } from '../../../formats/deflate.js';
import { breathe } from '../../store/time-slicing.js';
import type { Raftarium } from '../../store/store.js';
import type { TraceFile } from '../../../external/traces/reading.js';

/** The trace files that a tab had open, and the position in their run. */
export interface LeftFiles {
  readonly names: readonly string[];
  /** The content of each file; null if it was too large to keep. */
  readonly packed: readonly string[] | null;
  /** The index of the open cluster in these files. */
  readonly cluster: number;
  /** The user's branches, and the open one. */
  readonly branches: readonly BranchData[];
  readonly branch: number;
  readonly events: number;
}

/** Fits into a tab's storage in any browser. */
const MOST_KEPT = 2_500_000;

const packed = new WeakMap<Report, readonly string[] | null>();

export const isRecorded = (run: Run): run is RecordedRun => run.isSeen;

/** Compresses the current run's files in advance, so that they can be saved when the page is left. */
export async function keepFiles(raftarium: Raftarium, files: readonly TraceFile[]): Promise<void> {
  const run = raftarium.run();
  // The run is still visible while an earlier one is being opened.
  if (!isRecorded(run) || packed.has(run.report)) return;
  packed.set(run.report, null);
  // Drawing the page comes first.
  await breathe();
  const most = MOST_KEPT / files.length;
  const texts = await Promise.all(files.map(({ text }) => deflate(text, most)));
  if (texts.every((text) => text !== null)) packed.set(run.report, texts);
}

/** The files of the current run; null if it did not come from files. */
export function leftFiles(raftarium: Raftarium): LeftFiles | null {
  const { run, branch: here, playhead } = raftarium.place();
  if (!isRecorded(run)) return null;
  const { report, recording } = run;
  return {
    names: report.files,
    packed: packed.get(report) ?? null,
    cluster: report.trace.recordings.indexOf(recording),
    branches: run.data().branches,
    branch: run.branches.findIndex(({ id }) => id === here),
    events: playhead.moment.world.events,
  };
}
