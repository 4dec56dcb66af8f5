import { divergesAt } from '../../src/teaching/explain/right-step.js';
import type { Origin, World } from '../../src/core/simulation/world.js';
import { createWorld, nextEventAt } from '../../src/core/simulation/world.js';
import { advance } from '../../src/core/simulation/advance.js';
import { judge, type Verdict } from '../../src/external/judge/judge.js';
import { atOnce } from '../../src/core/util/run-to-end.js';
import { retell } from '../../src/external/trace-replay/moment-builder.js';
import { readTrace, type TraceFile } from '../../src/external/traces/reading.js';
import type { Trace } from '../../src/external/traces/trace.js';
import { TraceWriter } from '../../src/external/traces/writing.js';

/** The worlds of a run up to a time in ms. */
export function worldsOf(origin: Origin, until: number): readonly World[] {
  const worlds = [createWorld(origin)];
  for (;;) {
    const world = worlds.at(-1) as World;
    if (nextEventAt(world) > until) return worlds;
    worlds.push(advance(world));
  }
}

/** Converts worlds to a file in our own format. */
export function traceOf(worlds: readonly World[]): string {
  const writer = new TraceWriter();
  return worlds.flatMap((world) => writer.linesOf(world)).join('\n');
}

/** Reads these texts as separate files; throws if one is unreadable. */
export function readAll(...texts: readonly string[]): Trace {
  const files = texts.map((text, i): TraceFile => ({ name: `${i + 1}.ndjson`, text }));
  const reading = readTrace(files);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problem));
  return reading.trace;
}

export const judged = (...texts: readonly string[]): Verdict => judge(readAll(...texts));

/** Findings in the short form used by tests: `114 S0 append-entries-3`. */
export const told = ({ findings }: Verdict): readonly string[] =>
  findings.map(({ step, rule }) => `${step.place.line} ${step.node} ${rule}`);

/** The first event in which a node differs from correct Raft. */
export function firstWrong(worlds: readonly World[]): World | undefined {
  return worlds.find((world, i) => {
    const before = worlds[i - 1];
    const { event } = world;
    if (before === undefined || (event.kind === 'command' && event.command.do === 'mistake')) {
      return false;
    }
    return world.servers.some(({ id }) => divergesAt(before, world, id));
  });
}

/** The event of the first line with a finding. */
export function firstJudged(worlds: readonly World[]): World | undefined {
  const writer = new TraceWriter();
  const lines = worlds.flatMap((world) => writer.linesOf(world).map((line) => ({ line, world })));
  const [first] = judged(lines.map(({ line }) => line).join('\n')).findings;
  return first && lines[first.step.place.line - 1]?.world;
}

/** The worlds that the page shows for a file. */
export function retold(text: string): readonly World[] {
  const retelling = atOnce(retell(readAll(text).recordings[0]!));
  const moments = [retelling.first];
  for (const moment of moments) moments.push(...[retelling.after(moment) ?? []].flat());
  return moments.map(({ world }) => world);
}
