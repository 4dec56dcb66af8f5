import type { BranchData, Run } from '../../../core/history/run.js';
import type { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import { deflateToBase64Url } from '../../../formats/deflate-base64url.js';
import { yieldToBrowser } from '../util/time-slicing.js';
import type { Raftarium } from '../store.js';
import type { TraceInputFile } from '../../../external/traces/parse-trace.js';

/** What the user has said about a recording. */
export interface TraceAnswers {
  /** True if the servers have no disk. */
  readonly noDisk?: boolean | undefined;
  /** True if a new cluster begins where the servers start again, and false if the same cluster continues. */
  readonly split?: boolean | undefined;
}

/** The trace files that a tab had open, and the position in their run. */
export interface StoredTraceFiles extends TraceAnswers {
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

/** The limit for all compressed files together. It fits into a tab's storage in any browser. */
const MAX_STORED_CHARS = 2_500_000;

/** The compressed files, by the list of their names, which stays the same when they are judged again. */
const packedByNames = new WeakMap<readonly string[], readonly string[] | null>();

export const isRecordedRun = (run: Run): run is RecordedRun => run.isRecorded;

/** Compresses the current run's files in advance, so that they can be saved when the page is left. */
export async function precompressTraceFiles(
  raftarium: Raftarium,
  files: readonly TraceInputFile[],
): Promise<void> {
  const run = raftarium.run();
  // Skip a run that is not a recording, or whose files were already handled. The previous run can still be open at this
  // point.
  if (!isRecordedRun(run) || packedByNames.has(run.report.files)) return;
  packedByNames.set(run.report.files, null);
  // Let the page render before compressing.
  await yieldToBrowser();
  const maxPerFile = MAX_STORED_CHARS / files.length;
  const texts = await Promise.all(files.map(({ text }) => deflateToBase64Url(text, maxPerFile)));
  if (texts.every((text) => text !== null)) packedByNames.set(run.report.files, texts);
}

/** Gives a reopened recording its stored files, so that it can be saved before they have been compressed again. */
export function keepPackedFiles({ report }: RecordedRun, packed: readonly string[] | null): void {
  packedByNames.set(report.files, packed);
}

/** The files of the current run; null if it did not come from files. */
export function traceFilesToStore(raftarium: Raftarium): StoredTraceFiles | null {
  const { run, branch: branchId, playhead } = raftarium.simulatedPosition();
  if (!isRecordedRun(run)) return null;
  const { report, recording } = run;
  const split = report.trace.question?.split;
  return {
    names: report.files,
    packed: packedByNames.get(report.files) ?? null,
    cluster: report.trace.recordings.indexOf(recording),
    branches: run.toData().branches,
    branch: run.branches.findIndex(({ id }) => id === branchId),
    events: playhead.moment.world.events,
    ...(report.verdict.noDisk && { noDisk: true }),
    ...(split !== undefined && { split }),
  };
}
