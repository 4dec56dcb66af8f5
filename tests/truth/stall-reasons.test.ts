import { expect, it } from 'vitest';
import type { LineEdits } from '../../src/core/edits/editable-lines.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { createWorld, nextEventAt, type World } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import { listCounterexampleSteps } from '../../src/i18n/catalogs/counterexample-search.js';
import { enCounterexampleSearch as words } from '../../src/i18n/en/counterexample-search.js';
import { confirmStall, type Stall } from '../../src/teaching/model-check/confirm-stall.js';
import { createModelCluster } from '../../src/teaching/model-check/model-cluster.js';
import type { ModelMove } from '../../src/teaching/model-check/model-move.js';
import { findStallReason, type StallReason } from '../../src/teaching/model-check/stall-reason.js';

/** S1 is elected, and commits an entry with S2. */
const ONE_COMMIT: readonly ModelMove[] = (['time-out', 'request'] as const).map((what) => ({
  action: { what },
  node: 0,
  group: 0b011,
  delay: null,
}));

function worldsOf({ origin, event, seconds }: Stall): readonly World[] {
  const worlds = [createWorld(origin)];
  const end = origin.agenda!.at(-1)!.at + 1000 * seconds;
  while (nextEventAt(worlds.at(-1)!) <= end) worlds.push(advanceWorldOneEvent(worlds.at(-1)!));
  return worlds.slice(event);
}

/** Checks the sentence against the servers' states. The code under test reads facts for the elections. */
function isTrueReason(stall: Stall): boolean {
  const { reason } = stall;
  const worlds = worldsOf(stall);
  const nodes = worlds.flatMap(({ servers }) => servers.map(({ node }) => node));
  const leaders = nodes.filter(({ leadership }) => leadership !== null);
  if (reason.kind === 'changing-leaders')
    return new Set(leaders.map(({ currentTerm }) => currentTerm)).size > 2;
  if (!('leader' in reason)) {
    const hasElection = nodes.some(({ currentTerm }) => currentTerm > 0);
    return leaders.length === 0 && hasElection === (reason.kind === 'no-winner');
  }
  const { servers } = worlds.find(({ events }) => events === reason.event)!;
  const { node } = servers.find(({ id }) => id === reason.leader)!;
  if (node.leadership === null || node.currentTerm !== reason.term) return false;
  if (reason.kind === 'no-entry') return node.log.length <= node.commitIndex;
  const { index, entryTerm, copies } = reason;
  const holders = servers.filter(
    ({ status, node: { log } }) => status === 'up' && log.length >= index,
  );
  return (
    node.log.at(index).term === entryTerm &&
    leaders.every(({ commitIndex }) => commitIndex < index) &&
    holders.length === copies
  );
}

const commitIf = (term: string) => ({ commit: `count(matchIndex[i] ≥ N) ≥ majority and ${term}` });

it.each<[LineEdits, readonly ModelMove[], Partial<StallReason>]>([
  [{ 'up-to-date': 'false' }, [], { kind: 'no-election' }],
  [{ majority: 'n' }, [], { kind: 'no-winner', isDecidedByEdit: true }],
  [{ 'append-resets-timer': 'false', commit: 'false' }, [], { kind: 'changing-leaders' }],
  [{ append: 'false', 'match-index': '0' }, [], { kind: 'uncommitted-entry', copies: 1 }],
  [
    commitIf('log[commitIndex + 1].term = currentTerm'),
    ONE_COMMIT,
    { kind: 'uncommitted-entry', term: 2, entryTerm: 1, copies: 2, isDecidedByEdit: true },
  ],
])(
  'ends the steps of a stall under %j with a true reason',
  { tags: 'slow' },
  (edits, moves, expected) => {
    // A server that gets no pre-votes starts no election.
    const cluster = createModelCluster(
      3,
      edits,
      expected.kind === 'no-election' ? ['pre-vote'] : [],
    );
    const stall = runGeneratorToEnd(confirmStall(cluster, moves, [1, 2]))!;
    expect(stall.reason).toMatchObject(expected);
    expect(isTrueReason(stall)).toBe(true);
    const searched = { nodes: [3], steps: 0, randomRuns: 0 };
    const last = listCounterexampleSteps({ searched, broken: null, stall }, words).at(-1)!;
    expect(last.text).toContain(words.stallReason(stall.reason));
    expect(last.text.endsWith(words.decides)).toBe(stall.reason.isDecidedByEdit);
    expect(last.event).toBe(stall.reason.event);
  },
);

it('names no entry if the leader has nothing to commit', () => {
  const reason = runGeneratorToEnd(findStallReason({ seed: 1, nodes: 1 }, 0, 1000));
  expect(reason).toMatchObject({ kind: 'no-entry', leader: 'S1', term: 1, isDecidedByEdit: false });
});
