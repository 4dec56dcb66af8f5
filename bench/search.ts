import { mistakes, type MistakeName } from '../src/core/edits/bugs.js';
import { CAPABILITIES } from '../src/core/raft/capabilities.js';
import { propertiesOf } from '../src/core/safety/safety-state.js';
import { runs } from '../src/teaching/bug-lab/repros.js';
import { survivalOf, USUAL_NODES } from '../src/teaching/model-check/find-counterexample.js';
import { cpuTime, type Figure } from './figures.js';

const MAX_SEARCH_SECONDS = 10;

/** The search has no slow clocks, which this bug needs. */
const UNREACHABLE_BUG: MistakeName = 'lease-trusts-clock';

/** Measures the CPU time until the search has its first counterexample, for each bug that breaks safety. */
export function measureSearch(): readonly Figure[] {
  const violations = new Set<string>([...propertiesOf(CAPABILITIES), 'panic']);
  return (Object.keys(mistakes) as MistakeName[])
    .filter((bug) => violations.has(runs[bug].breaks) && bug !== UNREACHABLE_BUG)
    .map((bug) => ({
      name: `search.${bug}.seconds`,
      value: secondsToFind(bug),
      unit: 's',
      atMost: MAX_SEARCH_SECONDS,
    }));
}

/** Infinity if the search ends without a counterexample. */
function secondsToFind(bug: MistakeName): number {
  const { capabilities = [] } = runs[bug];
  const start = cpuTime();
  const search = survivalOf({ edits: mistakes[bug], capabilities, nodes: USUAL_NODES });
  for (;;) {
    const { done, value } = search.next();
    if (value.broken !== null) return (cpuTime() - start) / 1e6;
    if (done === true) return Infinity;
  }
}
