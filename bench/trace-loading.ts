import { createWorld, type World } from '../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../tests/support/preferences.js';
import { createRaftarium } from '../src/app/store/store.js';
import { openTraceFiles } from '../src/app/store/runs/open-traces.js';
import { judgeTrace } from '../src/external/judge/judge-trace.js';
import { parseTrace } from '../src/external/traces/parse-trace.js';
import { SimulationTraceWriter } from '../src/external/traces/trace-writer.js';
import { cpuTimeMicros, cpuTimeOf, median, type Measurement } from './measurements.js';
import { runWorkload, writeEvery70Ms } from './workload.js';

/**
 * Measures the CPU time to open a long recorded run. The first figure ends when the run is parsed, judged and visible.
 * The second ends when the last event has been processed. The baseline is `JSON.parse` on every line.
 */

const FULL_SIZE = { lines: 100_000, rounds: 3 };

export async function measureTraces(size = FULL_SIZE): Promise<readonly Measurement[]> {
  const lines = recordTraceLines(createWorld({ seed: 1 }), size.lines);
  const files = [{ name: 'run.ndjson', text: lines.join('\n') }];
  const rounds: { readonly json: number; readonly shown: number; readonly told: number }[] = [];
  for (let round = 0; round < size.rounds; round++) {
    const json = cpuTimeOf(() => {
      for (const line of lines) JSON.parse(line);
    });
    const start = cpuTimeMicros();
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const [problem] = await openTraceFiles(raftarium, files);
    if (problem !== undefined) throw new Error(`the recording was refused: ${problem.kind}`);
    const shown = cpuTimeMicros() - start;
    raftarium.run().atTime(0, Infinity);
    rounds.push({ json, shown, told: cpuTimeMicros() - start });
  }
  const name = `traces.${size.lines}`;
  const ratioToJson = (what: 'shown' | 'told') => median(rounds.map((one) => one[what] / one.json));
  const ms = median(rounds.map(({ shown }) => shown / 1000));
  return [
    { name: `${name}.shown_ms`, value: ms, unit: 'ms' },
    { name: `${name}.shown_per_json`, value: ratioToJson('shown'), unit: '×' },
    { name: `${name}.told_per_json`, value: ratioToJson('told'), unit: '×' },
    { name: 'traces.restarts.long_per_short', value: restartCostRatio(size), unit: '×' },
  ];
}

/** The time to judge one restart in a long etcd log, relative to a log a tenth as long. Linear time gives about 1. */
function restartCostRatio({ lines, rounds }: typeof FULL_SIZE): number {
  const timePerRestart = (restarts: number): number => {
    const parsed = parseTrace([{ name: 'etcd.log', text: etcdLogWithRestarts(restarts) }]);
    if (!parsed.ok) throw new Error(`the log was refused: ${parsed.problem.why}`);
    const times = Array.from({ length: rounds }, () => cpuTimeOf(() => judgeTrace(parsed.trace)));
    return Math.max(1, median(times)) / restarts;
  };
  return timePerRestart(lines / 10) / timePerRestart(lines / 100);
}

/** A log in which the voter restarts after each election. */
function etcdLogWithRestarts(restarts: number): string {
  return Array.from({ length: restarts }, (_, i) => i + 2)
    .flatMap((term) => [
      `1 became candidate at term ${term}`,
      `2 [logterm: 1, index: 1, vote: 0] cast MsgVote for 1 [logterm: 1, index: 1] at term ${term}`,
      `1 received MsgVoteResp from 2 at term ${term}`,
      `1 became leader at term ${term}`,
      `newRaft 2 [peers: [1,2,3], term: ${term}, commit: 1, applied: 1, lastindex: 1, lastterm: 1]`,
    ])
    .map((message, i) => `${new Date(Date.UTC(2026, 0) + 100 * i).toISOString()} ${message}`)
    .join('\n');
}

/** Simulates writes, and returns the first `count` lines of their trace. It begins with one line for each server. */
function recordTraceLines(from: World, count: number): readonly string[] {
  const writer = new SimulationTraceWriter();
  const lines = [...writer.linesOf(from)];
  runWorkload(from, writeEvery70Ms(3), (world) => {
    if (world !== from) lines.push(...writer.linesOf(world));
    return lines.length >= count;
  });
  return lines.slice(0, count);
}
