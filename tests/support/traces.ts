import { divergesFromCorrectRaft } from '../../src/teaching/explain/replay-without-bugs.js';
import type { Origin, World } from '../../src/core/simulation/world.js';
import { createWorld, nextEventAt } from '../../src/core/simulation/world.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { judgeTrace, type TraceVerdict } from '../../src/external/judge/judge-trace.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import { prepareTraceReplay } from '../../src/external/trace-replay/moment-builder.js';
import { parseTrace, type TraceInputFile } from '../../src/external/traces/parse-trace.js';
import type { Trace } from '../../src/external/traces/trace.js';
import { SimulationTraceWriter } from '../../src/external/traces/trace-writer.js';

/** The worlds of a run up to a time in ms. */
export function simulateWorlds(origin: Origin, until: number): readonly World[] {
  const worlds = [createWorld(origin)];
  for (;;) {
    const world = worlds.at(-1) as World;
    if (nextEventAt(world) > until) return worlds;
    worlds.push(advanceWorldOneEvent(world));
  }
}

/** Converts worlds to a file in our own format. */
export function formatOwnTrace(worlds: readonly World[]): string {
  const writer = new SimulationTraceWriter();
  return worlds.flatMap((world) => writer.linesOf(world)).join('\n');
}

/** Reads these texts as separate files; throws if one is unreadable. */
export function parseTraceTexts(...texts: readonly string[]): Trace {
  const files = texts.map((text, i): TraceInputFile => ({ name: `${i + 1}.ndjson`, text }));
  const reading = parseTrace(files);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problem));
  return reading.trace;
}

export const judgeTexts = (...texts: readonly string[]): TraceVerdict =>
  judgeTrace(parseTraceTexts(...texts));

/** Findings in the short form used by tests: `114 S0 append-entries-3`. */
export const summarizeFindings = ({ findings }: TraceVerdict): readonly string[] =>
  findings.map(({ step, rule }) => `${step.place.line} ${step.node} ${rule}`);

/** The first event in which a node differs from correct Raft. */
export function firstDivergentWorld(worlds: readonly World[]): World | undefined {
  return worlds.find((world, i) => {
    const before = worlds[i - 1];
    const { event } = world;
    if (before === undefined || (event.kind === 'command' && event.command.do === 'mistake')) {
      return false;
    }
    return world.servers.some(({ id }) => divergesFromCorrectRaft(before, world, id));
  });
}

/** The event of the first line with a finding. */
export function firstWorldWithFinding(worlds: readonly World[]): World | undefined {
  const writer = new SimulationTraceWriter();
  const lines = worlds.flatMap((world) => writer.linesOf(world).map((line) => ({ line, world })));
  const [first] = judgeTexts(lines.map(({ line }) => line).join('\n')).findings;
  return first && lines[first.step.place.line - 1]?.world;
}

/** The worlds that the page shows for a file. */
export function replayTraceWorlds(text: string): readonly World[] {
  const replay = runGeneratorToEnd(prepareTraceReplay(parseTraceTexts(text).recordings[0]!));
  const moments = [replay.first];
  for (const moment of moments) moments.push(...[replay.after(moment) ?? []].flat());
  return moments.map(({ world }) => world);
}
