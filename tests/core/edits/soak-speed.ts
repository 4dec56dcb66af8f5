import { cpuUsage } from 'node:process';
import { lines, type Edits } from '../../../src/core/edits/lines.js';
import { NO_EDITS } from '../../../src/core/edits/with-edits.js';
import { print } from '../../../src/node/http/printing.js';
import { advance } from '../../../src/core/simulation/advance.js';
import { createWorld } from '../../../src/core/simulation/world.js';

/* The CPU time of the engine with built-in rules and with interpreted lines, measured in turn. */

const [EVENTS, ROUNDS] = [40_000, 21];

const kinds: readonly (readonly [string, Edits])[] = [
  ['built in', NO_EDITS],
  ['commit line', { commit: lines.commit.text }],
  ['all lines', Object.fromEntries(Object.entries(lines).map(([name, { text }]) => [name, text]))],
];

/** In µs per event. */
function timeOf(edits: Edits): number {
  const agenda = [{ at: 0, command: { do: 'stream', to: 'leader', every: 70 } }] as const;
  let world = createWorld({ seed: 1, edits, agenda });
  const start = cpuUsage();
  while (world.events < EVENTS) world = advance(world);
  return cpuUsage(start).user / EVENTS;
}

const rounds = Array.from({ length: ROUNDS }, () => kinds.map(([, edits]) => timeOf(edits)));
for (const [i, [name]] of kinds.entries()) {
  const times = rounds.map((round) => round[i] ?? 0).toSorted((a, b) => a - b);
  const at = (share: number) => times[share * (ROUNDS - 1)]?.toFixed(2);
  print(`${name.padEnd(12)} ${at(0.5)} µs per event (quartiles ${at(0.25)} and ${at(0.75)})`);
}
