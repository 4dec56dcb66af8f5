import { BUG_EDITS, type BugName } from '../src/core/edits/bugs.js';
import { CAPABILITY_NAMES } from '../src/core/raft/capabilities.js';
import { checkedProperties } from '../src/core/safety/safety-state.js';
import { runGeneratorToEnd } from '../src/core/util/progress-generators.js';
import { BUG_REPROS } from '../src/teaching/bug-lab/repros.js';
import {
  searchForCounterexample,
  DEFAULT_CLUSTER_SIZES,
} from '../src/teaching/model-check/find-counterexample.js';
import { cpuTimeMicros, type Measurement } from './measurements.js';

const MAX_SEARCH_SECONDS = 10;

const VIOLATIONS = new Set<string>([...checkedProperties(CAPABILITY_NAMES), 'panic']);

export const SAFETY_BUGS = (Object.keys(BUG_EDITS) as BugName[]).filter((bug) =>
  VIOLATIONS.has(BUG_REPROS[bug].breaks),
);

/** Measures the CPU time until the search has its first counterexample. */
export function measureSearch(bugs: readonly BugName[] = SAFETY_BUGS): readonly Measurement[] {
  return bugs.map((bug) => ({
    name: `search.${bug}.seconds`,
    value: secondsToFind(bug),
    unit: 's',
    ...(isInFigure2(bug) && { atMost: MAX_SEARCH_SECONDS }),
  }));
}

/** Measures the CPU time of a whole search, which only a safe edit needs. */
export function measureSafeSearch(): Measurement {
  const start = cpuTimeMicros();
  const edits = { 'next-index': '1' };
  runGeneratorToEnd(
    searchForCounterexample({ edits, capabilities: [], nodes: DEFAULT_CLUSTER_SIZES }),
  );
  return { name: 'search.safe-edit.seconds', value: (cpuTimeMicros() - start) / 1e6, unit: 's' };
}

const isInFigure2 = (bug: BugName) => (BUG_REPROS[bug].capabilities ?? []).length === 0;

/** Returns the CPU time that the search needs to find a counterexample, or Infinity if it finds none. */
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
