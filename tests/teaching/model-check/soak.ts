import { cpuUsage } from 'node:process';
import { parseArgs } from 'node:util';
import { printLine } from '../../../src/node/terminal/terminal-output.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { FIGURE_2_BUG_NAMES, BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  ETCD_CAPABILITIES,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
} from '../../../src/core/raft/capabilities.js';
import { checkedProperties } from '../../../src/core/safety/safety-state.js';
import {
  searchForCounterexample,
  defaultClusterSizesIncluding,
  type ModelCheckQuery,
} from '../../../src/teaching/model-check/find-counterexample.js';
import { EDIT_SETS, soakEdits, type EditSoakOptions } from './edit-soak.js';
import { answerOf, EXAM_EDITS } from './exam-edits.js';

/*
 * Whole searches with their CPU time: for each bug that breaks safety, and for correct Raft with each capability.
 * Arguments choose some: `figure-2`, `beyond`, `correct`, `exams`, or names of bugs. Exits with 1 after a miss or a false alarm.
 *
 * The argument `edits` compares the search with a long random search (the oracle) on generated edits, which takes hours.
 * The argument `oracle` runs only the oracle. Both take these options:
 *
 *   --set NAME      `figure-2` (the default), `capabilities` or `held-back`. The last has further edits of
 *                   Figure 2. Use it only to measure a finished search.
 *   --count N       The number of edits. The default is 300.
 *   --scale X       Multiplies the number of the oracle's runs.
 *   --part I/N      Takes every Nth edit, starting with the Ith, so that N processes can share the work.
 *   --results FILE  Appends the oracle's results to a file, and reuses those that it already has. Delete the file after
 *                   changing the engine, the driver or the scale.
 */

const { positionals: selection, values: options } = parseArgs({
  allowPositionals: true,
  options: {
    set: { type: 'string', default: 'figure-2' },
    count: { type: 'string', default: '300' },
    scale: { type: 'string', default: '1' },
    part: { type: 'string', default: '1/1' },
    results: { type: 'string' },
  },
});
const isSelected = (...names: readonly string[]) =>
  selection.length === 0 || names.some((name) => selection.includes(name));

/** Returns the answer. */
function report(name: string, query: Omit<ModelCheckQuery, 'nodes'>, size = 3): string {
  const start = cpuUsage();
  const result = runGeneratorToEnd(
    searchForCounterexample({ ...query, nodes: defaultClusterSizesIncluding(size) }),
  );
  const { broken, searched } = result;
  const { user, system } = cpuUsage(start);
  const found =
    broken === null
      ? `${answerOf(result)} in ${searched.steps} steps and ${searched.randomRuns} random runs`
      : `${broken.violation} in ${broken.steps.length} steps with ${broken.origin.nodes} nodes`;
  printLine(`${name.padEnd(30)} ${((user + system) / 1e6).toFixed(1).padStart(5)} s  ${found}`);
  return answerOf(result);
}

const unsafe = new Set<string>([...checkedProperties(CAPABILITY_NAMES), 'panic']);
for (const name of Object.keys(BUG_EDITS) as BugName[]) {
  const { breaks, capabilities = [] } = BUG_REPROS[name];
  const group = FIGURE_2_BUG_NAMES.includes(name) ? 'figure-2' : 'beyond';
  if (!unsafe.has(breaks) || !isSelected(name, group)) continue;
  const isMissed = !['unsafe', 'crash'].includes(
    report(name, { edits: BUG_EDITS[name], capabilities }),
  );
  if (isMissed) process.exitCode = 1;
}

for (const names of isSelected('correct')
  ? [[], ...CAPABILITY_NAMES.map((one) => [one]), ETCD_CAPABILITIES]
  : []) {
  if (
    report(`correct ${names.join()}`, {
      edits: {},
      capabilities: withRequiredCapabilities(names),
    }) !== 'nothing-found'
  )
    process.exitCode = 1;
}

for (const [edits, answer, size] of isSelected('exams') ? EXAM_EDITS : []) {
  const name = Object.keys(edits).join();
  if (report(name, { edits, capabilities: [] }, size) !== answer) process.exitCode = 1;
}

if (selection.includes('edits') || selection.includes('oracle')) {
  const [count, scale] = [Number(options.count), Number(options.scale)];
  const [part = 0, parts = 0] = options.part.split('/').map(Number);
  if (!(count >= 1 && scale > 0 && part >= 1 && part <= parts))
    throw new Error('--count and --scale need positive numbers, and --part looks like 1/2.');
  if (!Object.hasOwn(EDIT_SETS, options.set))
    throw new Error(`--set must be one of ${Object.keys(EDIT_SETS).join(', ')}.`);
  const set = options.set as EditSoakOptions['set'];
  const isOracleOnly = !selection.includes('edits');
  if (!soakEdits({ set, count, scale, part, parts, resultsFile: options.results, isOracleOnly }))
    process.exitCode = 1;
}
