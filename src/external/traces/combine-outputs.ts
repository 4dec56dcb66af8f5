/* Combines what several files or programs have recorded into clusters. */
import { splitIntoOrderedStreams } from './align-clocks.js';
import { hasMisindexedLogs, withoutLogs } from './drop-misindexed-logs.js';
import { withoutReplacedLives } from './ended-lives.js';
import { groupByFolder } from './group-by-folder.js';
import { withInferredCrashes } from './infer-crashes.js';
import { mergeTraceFiles, withShiftedClocks } from './merge-files.js';
import { groupByClusterName } from './named-clusters.js';
import { splitIntoClusters } from './split-clusters.js';
import {
  isServerLog,
  serverIdsInSteps,
  writersOf,
  type ParsedOutput,
  type SingleClusterTrace,
  type SkippedLine,
  type Trace,
  type TraceStep,
} from './trace.js';

/**
 * Merges the outputs and splits them into clusters. `afterStop` lists the lines that servers wrote after their `stop`,
 * and `split` is the user's answer to the `ClusterQuestion`.
 */
export function combineOutputs(
  outputs: readonly ParsedOutput[],
  afterStop: readonly SkippedLine[],
  split: boolean | undefined,
): Pick<Trace, 'recordings' | 'question' | 'skipped'> {
  const recordings: SingleClusterTrace[] = [];
  const ifSplit: SingleClusterTrace[] = [];
  const starts: TraceStep[] = [];
  const skipped = [afterStop];
  const stoppedWriters = new Set(afterStop.map(({ node }) => node));
  for (const group of groupByRecorder(outputs.filter(({ steps }) => steps.length > 0))) {
    const sources = [...new Set(group.map(({ source }) => source))];
    const recordedFields = new Set(group.flatMap((output) => [...output.recordedFields]));
    const named = groupByClusterName(group).map(mergeIntoRuns);
    const dropsLogs = named.some(({ runs }) => runs.some(hasMisindexedLogs));
    if (dropsLogs) {
      recordedFields.delete('log');
      recordedFields.add('snapshot');
    }
    const toCluster = (steps: readonly TraceStep[]): SingleClusterTrace => ({
      servers: serverIdsInSteps(steps),
      steps,
      sources,
      recordedFields,
    });
    for (const { runs, replaced } of named) {
      skipped.push(replaced);
      const { certain, possible } = splitIntoClusters(
        inSequence(dropsLogs ? runs.map(withoutLogs) : runs),
        new Set([...stoppedWriters, ...replaced.map(({ node }) => node)]),
        split,
      );
      const clusters = certain.map(toCluster);
      recordings.push(...clusters);
      ifSplit.push(...(possible?.map(toCluster) ?? clusters));
      const certainStarts = new Set(certain.map(([first]) => first));
      for (const [first] of possible ?? []) if (!certainStarts.has(first)) starts.push(first!);
    }
  }
  const places = starts.map(({ place }) => place);
  return {
    recordings,
    question: places.length === 0 ? null : { places, ifLost: recordings, ifSplit },
    skipped: skipped.flat().toSorted((a, b) => a.file - b.file || a.line - b.line),
  };
}

/** Puts the steps of each run on one clock, and sets aside the lines of lives that were replaced. */
function mergeIntoRuns(outputs: readonly ParsedOutput[]): {
  readonly runs: readonly (readonly TraceStep[])[];
  readonly replaced: readonly SkippedLine[];
} {
  const kept = outputs.map((output) => ({ ...output, ...withoutReplacedLives(output.steps) }));
  const runs = groupByFolder(kept)
    .flatMap(groupByRun)
    .map((run) => mergeTraceFiles(run.flatMap(({ steps }) => splitIntoOrderedStreams(steps))));
  return { runs: runs.map(withInferredCrashes), replaced: kept.flatMap(({ skipped }) => skipped) };
}

/**
 * Separates the formats if a server occurs in two of them. Such outputs describe either different clusters, or the same
 * steps twice.
 */
function groupByRecorder(outputs: readonly ParsedOutput[]): readonly (readonly ParsedOutput[])[] {
  const sources = [...new Set(outputs.map(({ source }) => source))];
  if (sources.length === 1) return [outputs];
  const groups = sources.map((name) => outputs.filter(({ source }) => source === name));
  const writers = groups.flatMap((group) => [
    ...new Set(group.flatMap((output) => [...writersOf(output)])),
  ]);
  return new Set(writers).size < writers.length ? groups : [outputs];
}

/** Separates the outputs that cannot be interleaved, because each of them shows several of the same servers. */
function groupByRun(outputs: readonly ParsedOutput[]): readonly (readonly ParsedOutput[])[] {
  if (outputs.length === 1) return [outputs];
  const writers = new Map(outputs.map((output) => [output, writersOf(output)]));
  const areRivals = (a: ParsedOutput, b: ParsedOutput) =>
    !isServerLog(a.steps) &&
    // A saved stream of events begins wherever the user connected, so no `start` marks a new cluster in it.
    (a.source === 'events' || (beginsBeforeEnd(a, b) && beginsBeforeEnd(b, a))) &&
    [...writers.get(a)!].filter((node) => writers.get(b)!.has(node)).length > 1;
  const runs: ParsedOutput[][] = [];
  for (const output of outputs) {
    const run = runs.find((members) => !members.some((member) => areRivals(member, output)));
    if (run === undefined) runs.push([output]);
    else run.push(output);
  }
  return runs;
}

const beginsBeforeEnd = (a: ParsedOutput, b: ParsedOutput): boolean =>
  a.steps[0]!.at < b.steps.at(-1)!.at;

/** Sorts runs by their beginning, and shifts their times so that each begins after the one before. */
function inSequence(runs: readonly (readonly TraceStep[])[]): readonly (readonly TraceStep[])[] {
  let end = -Infinity;
  return runs
    .toSorted((a, b) => a[0]!.at - b[0]!.at)
    .map((steps) => {
      const delay = end - steps[0]!.at;
      const shifted = delay > 0 ? withShiftedClocks(steps, () => delay) : steps;
      end = shifted.at(-1)!.at;
      return shifted;
    });
}
