import { BUG_EDITS, type BugName } from '../src/core/edits/bugs.js';
import { CAPABILITY_NAMES } from '../src/core/raft/capabilities.js';
import { checkedProperties } from '../src/core/safety/safety-state.js';
import { BUG_REPROS } from '../src/teaching/bug-lab/repros.js';
import {
  searchForCounterexample,
  DEFAULT_CLUSTER_SIZES,
} from '../src/teaching/model-check/find-counterexample.js';
import { cpuTimeMicros, type Measurement } from './measurements.js';

const MAX_SEARCH_SECONDS = 10;

/** The search has no slow clocks, which this bug needs. */
const UNREACHABLE_BUG: BugName = 'lease-trusts-clock';

/** Measures the CPU time until the search has its first counterexample, for each bug that breaks safety. */
export function measureSearch(): readonly Measurement[] {
  const violations = new Set<string>([...checkedProperties(CAPABILITY_NAMES), 'panic']);
  return (Object.keys(BUG_EDITS) as BugName[])
    .filter((bug) => violations.has(BUG_REPROS[bug].breaks) && bug !== UNREACHABLE_BUG)
    .map((bug) => ({
      name: `search.${bug}.seconds`,
      value: secondsToFind(bug),
      unit: 's',
      atMost: MAX_SEARCH_SECONDS,
    }));
}

/** Infinity if the search ends without a counterexample. */
function secondsToFind(bug: BugName): number {
  const { capabilities = [] } = BUG_REPROS[bug];
  const start = cpuTimeMicros();
  const search = searchForCounterexample({
    edits: BUG_EDITS[bug],
    capabilities,
    nodes: DEFAULT_CLUSTER_SIZES,
  });
  for (;;) {
    const { done, value } = search.next();
    if (value.broken !== null) return (cpuTimeMicros() - start) / 1e6;
    if (done === true) return Infinity;
  }
}
