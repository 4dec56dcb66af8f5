import { createWorld, type World } from '../src/core/simulation/world.js';
import { preferences } from '../tests/support/preferences.js';
import { createRaftarium } from '../src/app/store/store.js';
import { openTraces } from '../src/app/store/traces.js';
import { TraceWriter } from '../src/external/traces/writing.js';
import { cpuTime, median, type Figure } from './figures.js';
import { play, write70 } from './workload.js';

/**
 * Measures opening a long recorded run: CPU time until it is visible, read and judged, and until its last event has
 * been processed. It is compared with decoding the JSON of its lines.
 */

const LINES = 100_000;
const ROUNDS = 7;

export async function measureTraces(): Promise<readonly Figure[]> {
  const lines = linesOf(createWorld({ seed: 1 }));
  const files = [{ name: 'run.ndjson', text: lines.join('\n') }];
  const rounds: { readonly json: number; readonly shown: number; readonly told: number }[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const begun = cpuTime();
    for (const line of lines) JSON.parse(line);
    const parsed = cpuTime();
    const raftarium = createRaftarium({ seed: 1 }, preferences);
    // Rounds that ran at the same time would slow each other down.
    // oxlint-disable-next-line no-await-in-loop
    await openTraces(raftarium, files);
    const shown = cpuTime();
    raftarium.run().atTime(0, Infinity);
    rounds.push({ json: parsed - begun, shown: shown - parsed, told: cpuTime() - parsed });
  }
  const name = `traces.${LINES}`;
  const per = (what: 'shown' | 'told') => median(rounds.map((one) => one[what] / one.json));
  const ms = median(rounds.map(({ shown }) => shown / 1000));
  return [
    { name: `${name}.shown_ms`, value: ms, unit: 'ms' },
    { name: `${name}.shown_per_json`, value: per('shown'), unit: '×', atMost: 10 },
    { name: `${name}.told_per_json`, value: per('told'), unit: '×' },
  ];
}

/** The trace begins with one line for each server. */
function linesOf(from: World): readonly string[] {
  const writer = new TraceWriter();
  const lines = [...writer.linesOf(from)];
  play(from, write70(3), (world) => {
    if (world !== from) lines.push(...writer.linesOf(world));
    return lines.length >= LINES;
  });
  return lines.slice(0, LINES);
}
