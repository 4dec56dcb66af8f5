import type { ValidationProblem } from '../../../core/history/validation-problem.js';
import {
  countErrors,
  mostSevereFinding,
  needsClusterAnswer,
  judgeTraceWithProgress,
} from '../../../external/judge/judge-trace.js';
import { scaleProgress } from '../../../core/util/progress-generators.js';
import {
  RecordedRun,
  type TraceFilesAndVerdict,
} from '../../../external/trace-replay/recorded-run.js';
import { prepareTraceReplay } from '../../../external/trace-replay/moment-builder.js';
import { shortenServerNames } from '../../../external/trace-replay/short-server-names.js';
import { runInTimeSlices } from '../util/time-slicing.js';
import {
  parseTraceWithProgress,
  type TraceInputFile,
} from '../../../external/traces/parse-trace.js';
import { withClusterAnswer } from '../../../external/traces/split-clusters.js';
import type { TraceStep } from '../../../external/traces/trace.js';
import { describeFindingAt } from './describe-finding.js';
import { loadWithProgress } from './load-with-progress.js';
import type { TraceAnswers } from './stored-trace-files.js';
import type { Raftarium } from '../store.js';

/** Maximum number of servers that fit in the diagram. */
const MAX_SERVERS = 9;

/**
 * Opens a run recorded by another Raft, in one or several files, at its first wrong step. If it cannot be read, the
 * page stays as it is, and the problem is returned.
 */
export async function openTraceFiles(
  raftarium: Raftarium,
  files: readonly TraceInputFile[],
): Promise<readonly ValidationProblem[]> {
  const run = await loadWithProgress(raftarium, loadTraceFiles(files));
  return showRecordedRun(raftarium, run);
}

/** Replays the rest of a run that is already visible, so the timeline is complete. */
async function replayRest(raftarium: Raftarium, run: RecordedRun): Promise<void> {
  await runInTimeSlices(replayUpTo(run, Infinity), () => true);
  raftarium.publishNewEvents();
}

/** Replays a recording up to an event, and yields its progress from 0 to 1. */
function* replayUpTo(run: RecordedRun, event: number): Generator<number, void> {
  for (let { tip } = run.branch(0); tip.world.events < event;) {
    const after = run.next(0, tip);
    if (after === tip) return;
    tip = after;
    yield tip.world.events / event;
  }
}

/** Goes to a step in the recorded files, even if it belongs to another cluster. */
export async function goToTraceStep(
  raftarium: Raftarium,
  run: RecordedRun,
  step: TraceStep,
): Promise<void> {
  const event = run.eventNumberOf(step);
  if (event === null) {
    const other = await loadWithProgress(raftarium, buildRecordedRun(run.report, step));
    raftarium.showProblems(showRecordedRun(raftarium, other, step));
    return;
  }
  raftarium.goToBranch(0);
  raftarium.seekEvent(event);
}

/** Judges the open files again with the user's answers. An answer that is left out stays as it was. */
export async function judgeTraceAgain(
  raftarium: Raftarium,
  { report }: RecordedRun,
  { noDisk = report.verdict.noDisk, split }: TraceAnswers,
): Promise<void> {
  const trace = split === undefined ? report.trace : withClusterAnswer(report.trace, split);
  const run = await loadWithProgress(raftarium, judgeAndReplay({ ...report, trace }, noDisk));
  raftarium.showProblems(showRecordedRun(raftarium, run));
}

/** Goes to the beginning of another cluster in the recorded files. */
export async function goToTraceCluster(
  raftarium: Raftarium,
  run: RecordedRun,
  cluster: number,
): Promise<void> {
  const [first] = run.report.trace.recordings[cluster]?.steps ?? [];
  if (first !== undefined) await goToTraceStep(raftarium, run, first);
}

/**
 * Opens a recorded run at `chosenStep`, or else at its worst finding. Returns any problem that prevented loading it.
 */
function showRecordedRun(
  raftarium: Raftarium,
  run: RecordedRun | ValidationProblem | null,
  chosenStep?: TraceStep,
): readonly ValidationProblem[] {
  if (run === null) return [];
  if ('kind' in run) return [run];
  const step = chosenStep ?? run.worstFinding?.step;
  const moment = run.at(0, (step && run.eventNumberOf(step)) ?? 0);
  const runDescription = {
    name: null,
    title: run.report.files.join(', '),
    watch: null,
    expect: null,
    findingAt: (event: number) => describeFindingAt(run, event),
  };
  raftarium.openRun(run, 0, { moment, time: moment.world.time }, runDescription);
  raftarium.selectTab('story');
  // On a phone, the panel with the question would be closed.
  if (needsClusterAnswer(run.report.verdict)) raftarium.setPanelExpanded(true);
  void replayRest(raftarium, run);
  return [];
}

/** Parses, judges and replays the files, and yields its progress from 0 to 1. */
function* loadTraceFiles(
  files: readonly TraceInputFile[],
): Generator<number, RecordedRun | ValidationProblem> {
  const parsed = yield* scaleProgress(parseTraceWithProgress(files), 0, 0.4);
  if (!parsed.ok) return { kind: 'no-trace', ...parsed.problem };
  const { trace, names } = shortenServerNames(parsed.trace);
  const opened = { files: files.map(({ name }) => name), names, trace };
  return yield* scaleProgress(judgeAndReplay(opened, false), 0.4, 1);
}

function* judgeAndReplay(
  opened: Omit<TraceFilesAndVerdict, 'verdict'>,
  noDisk: boolean,
): Generator<number, RecordedRun | ValidationProblem> {
  const verdict = yield* scaleProgress(judgeTraceWithProgress(opened.trace, { noDisk }), 0, 0.3);
  return yield* scaleProgress(
    buildRecordedRun({ ...opened, verdict }, mostSevereFinding(verdict.findings)?.step),
    0.3,
    1,
  );
}

/** Replays the cluster that contains a step or, by default, the one with the most steps. */
function* buildRecordedRun(
  report: TraceFilesAndVerdict,
  step: TraceStep | undefined,
): Generator<number, RecordedRun | ValidationProblem> {
  const { recordings } = report.trace;
  const longest = recordings.reduce((a, b) => (b.steps.length > a.steps.length ? b : a));
  const recording =
    recordings.find(({ steps }) => step !== undefined && steps.includes(step)) ?? longest;
  const count = recording.servers.length;
  if (count > MAX_SERVERS) {
    const { findings, outcome } = report.verdict;
    const wrong = countErrors(findings);
    const line = wrong === 0 ? null : (mostSevereFinding(findings)?.step.place.line ?? null);
    const isUndecided = outcome === 'undecided';
    return { kind: 'too-many-servers', count, most: MAX_SERVERS, wrong, line, isUndecided };
  }
  const replay = yield* scaleProgress(
    prepareTraceReplay(recording, report.verdict.violations),
    0,
    0.5,
  );
  const run = new RecordedRun(report, recording, replay);
  yield* scaleProgress(replayUpTo(run, (step && run.eventNumberOf(step)) ?? 0), 0.5, 1);
  return run;
}
