import type { Problem } from '../../core/history/schema.js';
import { gravestOf, judging } from '../../external/judge/judge.js';
import { part } from '../../core/util/run-to-end.js';
import { RecordedRun, type Report } from '../../external/trace-replay/recorded-run.js';
import { retell } from '../../external/trace-replay/moment-builder.js';
import { shortened } from '../../external/trace-replay/short-names.js';
import { inSlices } from './time-slicing.js';
import { readingTrace, type TraceFile } from '../../external/traces/reading.js';
import type { Step } from '../../external/traces/trace.js';
import { patiently } from './with-progress.js';
import type { Raftarium } from './store.js';

/** Maximum number of servers that fit in the diagram. */
const MOST_SERVERS = 9;

/**
 * Opens a run recorded by another Raft, in one or several files, at its first wrong step. If it cannot be read, the
 * page stays as it is, and the problem is returned.
 */
export async function openTraces(
  raftarium: Raftarium,
  files: readonly TraceFile[],
): Promise<readonly Problem[]> {
  const run = await patiently(raftarium, opening(files));
  return show(raftarium, run, run !== null && 'report' in run ? run.gravest?.step : undefined);
}

/** Replays the rest of a run that is already visible, so the timeline is complete. */
async function tellOut(raftarium: Raftarium, run: RecordedRun): Promise<void> {
  await inSlices(telling(run, Infinity), () => true);
  raftarium.grown();
}

/** Yields its progress from 0 to 1. */
function* telling(run: RecordedRun, event: number): Generator<number, void> {
  for (let { tip } = run.branch(0); tip.world.events < event;) {
    const after = run.next(0, tip);
    if (after === tip) return;
    tip = after;
    yield tip.world.events / event;
  }
}

/** Goes to a step in the recorded files, even if it belongs to another cluster. */
export async function goToStep(raftarium: Raftarium, run: RecordedRun, step: Step): Promise<void> {
  const event = run.eventOf(step);
  if (event === null) {
    const other = await patiently(raftarium, retelling(run.report, step));
    raftarium.complain(show(raftarium, other, step));
    return;
  }
  raftarium.goToBranch(0);
  raftarium.seek(event);
}

/** Goes to the beginning of another cluster in the recorded files. */
export async function goToCluster(
  raftarium: Raftarium,
  run: RecordedRun,
  cluster: number,
): Promise<void> {
  const [first] = run.report.trace.recordings[cluster]?.steps ?? [];
  if (first !== undefined) await goToStep(raftarium, run, first);
}

function show(
  raftarium: Raftarium,
  run: RecordedRun | Problem | null,
  step: Step | undefined,
): readonly Problem[] {
  if (run === null) return [];
  if ('kind' in run) return [run];
  const moment = run.at(0, (step && run.eventOf(step)) ?? 0);
  const subject = { name: null, title: run.report.files.join(', '), watch: null, expect: null };
  raftarium.open(run, 0, { moment, time: moment.world.time }, subject);
  raftarium.turnTo('subject');
  void tellOut(raftarium, run);
  return [];
}

/** Parses, judges and replays the files, and yields its progress from 0 to 1. */
function* opening(files: readonly TraceFile[]): Generator<number, RecordedRun | Problem> {
  const reading = yield* part(readingTrace(files), 0, 0.4);
  if (!reading.ok) return { kind: 'no-trace', ...reading.problem };
  const { trace, names } = shortened(reading.trace);
  const verdict = yield* part(judging(trace), 0.4, 0.6);
  const report = { files: files.map(({ name }) => name), names, trace, verdict };
  return yield* part(retelling(report, gravestOf(verdict.findings)?.step), 0.6, 1);
}

/** Replays the cluster that contains a step or, by default, the one with the most steps. */
function* retelling(
  report: Report,
  step: Step | undefined,
): Generator<number, RecordedRun | Problem> {
  const { recordings } = report.trace;
  const longest = recordings.reduce((a, b) => (b.steps.length > a.steps.length ? b : a));
  const recording =
    recordings.find(({ steps }) => step !== undefined && steps.includes(step)) ?? longest;
  const count = recording.servers.length;
  if (count > MOST_SERVERS) {
    const { findings } = report.verdict;
    const wrong = findings.filter(({ weight }) => weight !== 'remark').length;
    const line = wrong === 0 ? null : (gravestOf(findings)?.step.place.line ?? null);
    return { kind: 'too-many-servers', count, most: MOST_SERVERS, wrong, line };
  }
  const retelling = yield* part(retell(recording, report.verdict.harms), 0, 0.5);
  const run = new RecordedRun(report, recording, retelling);
  yield* part(telling(run, (step && run.eventOf(step)) ?? 0), 0.5, 1);
  return run;
}
