import { argv, cpuUsage } from 'node:process';
import { print } from '../../../src/node/http/printing.js';
import { runs } from '../../../src/teaching/bug-lab/repros.js';
import { FIGURE_2_MISTAKES, mistakes, type MistakeName } from '../../../src/core/edits/bugs.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { AS_ETCD, CAPABILITIES, complete } from '../../../src/core/raft/capabilities.js';
import { propertiesOf } from '../../../src/core/safety/safety-state.js';
import {
  survivalOf,
  USUAL_NODES,
  type Question,
} from '../../../src/teaching/model-check/find-counterexample.js';

/*
 * Whole searches with their CPU time: for each bug that breaks safety, and for correct Raft with each capability.
 * Arguments choose some: `figure-2`, `beyond`, `correct`, or names of bugs. Exits with 1 after a miss or a false alarm.
 */

const wanted = argv.slice(2);
const isWanted = (...names: readonly string[]) =>
  wanted.length === 0 || names.some((name) => wanted.includes(name));

/** Returns true if nothing was found. */
function report(name: string, question: Omit<Question, 'nodes'>): boolean {
  const start = cpuUsage();
  const { broken, searched } = atOnce(survivalOf({ ...question, nodes: USUAL_NODES }));
  const { user, system } = cpuUsage(start);
  const found =
    broken === null
      ? `nothing in ${searched.steps} steps and ${searched.randomRuns} random runs`
      : `${broken.harm} in ${broken.steps.length} steps with ${broken.origin.nodes} nodes`;
  print(`${name.padEnd(30)} ${((user + system) / 1e6).toFixed(1).padStart(5)} s  ${found}`);
  return broken === null;
}

const unsafe = new Set<string>([...propertiesOf(CAPABILITIES), 'panic']);
for (const name of Object.keys(mistakes) as MistakeName[]) {
  const { breaks, capabilities = [] } = runs[name];
  const group = FIGURE_2_MISTAKES.includes(name) ? 'figure-2' : 'beyond';
  if (!unsafe.has(breaks) || !isWanted(name, group)) continue;
  const isMissed = report(name, { edits: mistakes[name], capabilities });
  // The search has no slow clocks.
  if (isMissed && name !== 'lease-trusts-clock') process.exitCode = 1;
}

for (const names of isWanted('correct') ? [[], ...CAPABILITIES.map((one) => [one]), AS_ETCD] : []) {
  if (!report(`correct ${names.join()}`, { edits: {}, capabilities: complete(names) }))
    process.exitCode = 1;
}
