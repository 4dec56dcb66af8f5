import { expect, it } from 'vitest';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import {
  searchForCounterexample,
  verdictOf,
} from '../../../src/teaching/model-check/find-counterexample.js';
import { searchForMissedGoal } from '../../../src/teaching/model-check/search-progress.js';
import { capabilitiesToSearch } from '../../../src/teaching/model-check/searched-capabilities.js';
import { IS_SOAK } from '../../support/sample-size.js';

/** These bugs cost time, elections or messages, but the cluster stays safe and recovers. Every other bug must fail. */
const SURVIVABLE_BUGS: readonly BugName[] = [
  'reply-term-ignored',
  'vote-freed-on-yielding',
  'refusals-restart-timer',
  'late-hint-believed',
  'sticky-adopts-term',
  'transfer-to-laggard',
  'commands-during-transfer',
  'learner-stands',
];

/** The trials of progress find these bugs. They are the last part of a search, so only a soak waits for the rest. */
const MISSED_GOALS: Partial<Record<BugName, string>> = {
  'one-timer': 'no-apply',
  'log-from-zero': 'no-write',
  'timeouts-not-random': 'no-write',
  'heartbeats-do-not-count': 'no-apply',
  'hint-is-own-end': 'no-apply',
  'old-terms-restart-timer': 'no-write',
  'pre-vote-restarts-timer': 'no-write',
  'sticky-without-check': 'no-write',
  'transfer-never-ends': 'no-write',
  'learner-refuses-vote': 'no-write',
};

/** Sizes are searched independently, so one of the default sizes is enough. */
const SIZES: Partial<Record<BugName, number>> = {
  'heartbeats-do-not-count': 4,
  'votes-counted-twice': 5,
  'learner-counted': 5,
  'single-without-no-op': 4,
};

const FAILING_BUGS = (Object.keys(BUG_EDITS) as BugName[]).filter(
  (bug) => !SURVIVABLE_BUGS.includes(bug),
);

it.each(FAILING_BUGS)('Raft does not survive %s', { tags: 'slow', timeout: 120_000 }, (bug) => {
  const edits = BUG_EDITS[bug];
  const query = { edits, capabilities: capabilitiesToSearch(edits), nodes: [SIZES[bug] ?? 3] };
  const findsBug = (): boolean =>
    bug in MISSED_GOALS && !IS_SOAK
      ? runGeneratorToEnd(searchForMissedGoal(query)).stall?.kind === MISSED_GOALS[bug]
      : endsWithFinding(searchForCounterexample(query));
  expect(findsBug()).toBe(true);
});

function endsWithFinding(search: ReturnType<typeof searchForCounterexample>): boolean {
  for (;;) {
    const { done, value } = search.next();
    if (verdictOf(value) !== 'nothing-found') return true;
    if (done === true) return false;
  }
}

it('searches each bug with the capabilities with which Break it shows its harm', () => {
  for (const bug of Object.keys(BUG_EDITS) as BugName[])
    expect([bug, capabilitiesToSearch(BUG_EDITS[bug])]).toEqual([
      bug,
      BUG_REPROS[bug].capabilities,
    ]);
});

it('keeps the user’s way of changing members when a known bug has the other', () => {
  expect(capabilitiesToSearch({ 'considers-vote': 'isVoter' }, ['joint-consensus'])).toEqual([
    'no-op',
    'learners',
    'joint-consensus',
  ]);
});
