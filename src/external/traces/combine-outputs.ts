/* Combines what several files or programs have recorded into clusters. */
import type { NodeId } from '../../core/raft/node.js';
import { splitIntoOrderedStreams } from './align-clocks.js';
import { hasMisindexedLogs, withoutLogs } from './drop-misindexed-logs.js';
import { withInferredCrashes } from './infer-crashes.js';
import { mergeTraceFiles, withShiftedClocks } from './merge-files.js';
import { splitIntoClusters } from './split-clusters.js';
import {
  isServerLog,
  serverIdsInSteps,
  type SingleClusterTrace,
  type Trace,
  type TraceFieldName,
  type TraceFormatName,
  type TraceStep,
} from './trace.js';

/** The steps that one program wrote into one file. */
export interface ParsedOutput {
  readonly source: TraceFormatName;
  readonly recordedFields: ReadonlySet<TraceFieldName>;
  readonly steps: readonly TraceStep[];
}

/**
 * Merges the outputs and splits them into clusters. `outlived` lists the servers that wrote lines after their
 * incarnation had ended, and `split` is the user's answer to the `ClusterQuestion`.
 */
export function combineOutputs(
  outputs: readonly ParsedOutput[],
  outlived: ReadonlySet<NodeId>,
  split: boolean | undefined,
): Pick<Trace, 'recordings' | 'question'> {
  const recordings: SingleClusterTrace[] = [];
  const ifSplit: SingleClusterTrace[] = [];
  const starts: TraceStep[] = [];
  for (const group of groupByRecorder(outputs.filter(({ steps }) => steps.length > 0))) {
    const sources = [...new Set(group.map(({ source }) => source))];
    const recordedFields = new Set(group.flatMap((output) => [...output.recordedFields]));
    let runs = groupByRun(group).map((run) =>
      withInferredCrashes(
        mergeTraceFiles(run.flatMap(({ steps }) => splitIntoOrderedStreams(steps))),
      ),
    );
    if (runs.some(hasMisindexedLogs)) {
      recordedFields.delete('log');
      recordedFields.add('snapshot');
      runs = runs.map(withoutLogs);
    }
    const toCluster = (steps: readonly TraceStep[]): SingleClusterTrace => ({
      servers: serverIdsInSteps(steps),
      steps,
      sources,
      recordedFields,
    });
    const { certain, possible } = splitIntoClusters(inSequence(runs), outlived, split);
    const clusters = certain.map(toCluster);
    recordings.push(...clusters);
    ifSplit.push(...(possible?.map(toCluster) ?? clusters));
    const certainStarts = new Set(certain.map(([first]) => first));
    starts.push(...(possible ?? []).flatMap(([first]) => (certainStarts.has(first) ? [] : first!)));
  }
  const places = starts.map(({ place }) => place);
  return {
    recordings,
    question: places.length === 0 ? null : { places, ifLost: recordings, ifSplit },
  };
}

const writersOf = ({ steps }: ParsedOutput): ReadonlySet<NodeId> =>
  new Set(steps.map(({ node }) => node));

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
