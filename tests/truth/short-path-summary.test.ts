/* Checks each point of the short path's summary against the runs of the steps that it sums up, from the servers' state. */
import { expect, it } from 'vitest';
import {
  countEssentialSteps,
  loadShortPathLessons,
} from '../../src/app/features/course/progress/short-path-progress.js';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import { roleOf, type RaftNode } from '../../src/core/raft/node.js';
import { computeStepRanges } from '../../src/teaching/scenarios/lesson-step-ranges.js';
import { termsOf } from '../support/nodes.js';

/** For each run that the path shows, the servers after every event, up to the end of the last essential step. */
const runs = (await loadShortPathLessons()).flatMap((description) => {
  let stepsLeft = countEssentialSteps(description);
  return description.lesson!.parts.flatMap((part) => {
    const ranges = computeStepRanges(part).slice(0, stepsLeft);
    stepsLeft -= ranges.length;
    if (ranges.length === 0) return [];
    const { run } = SavedRunReplayer.of(part.run);
    const moments = [run.at(0, 0)];
    while (moments.length <= ranges.at(-1)!.ends) moments.push(run.next(0, moments.at(-1)!));
    const states = moments.map(({ world }) => world.servers.map(({ node }) => node));
    return { name: description.lesson!.name, states };
  });
});

const committedTermsOf = (node: RaftNode) => termsOf(node.log).slice(0, node.commitIndex);
const startsWith = (node: RaftNode, terms: readonly number[]) =>
  terms.every((term, i) => termsOf(node.log)[i] === term);
const isLeader = (node: RaftNode) => roleOf(node) === 'leader';

it.each(runs)('$name: a majority has every committed entry, and keeps it', ({ states }) => {
  const broken = states.flatMap((nodes, i) =>
    nodes.map(committedTermsOf).filter((terms) => {
      const holders = nodes.flatMap((node, at) => (startsWith(node, terms) ? at : []));
      const isKept = states
        .slice(i)
        .every((later) => holders.every((at) => startsWith(later[at]!, terms)));
      return holders.length * 2 <= nodes.length || !isKept;
    }),
  );
  expect(broken).toEqual([]);
});

it.each(runs)('$name: a term has at most one leader, with all committed entries', ({ states }) => {
  const leaderByTerm = new Map<number, string>();
  let committed: readonly number[] = [];
  for (const nodes of states) {
    for (const leader of nodes.filter(isLeader)) {
      const isNew = !leaderByTerm.has(leader.currentTerm);
      if (isNew) leaderByTerm.set(leader.currentTerm, leader.id);
      expect(leaderByTerm.get(leader.currentTerm)).toBe(leader.id);
      expect(!isNew || startsWith(leader, committed)).toBe(true);
    }
    committed = [committed, ...nodes.map(committedTermsOf)].reduce((a, b) =>
      b.length > a.length ? b : a,
    );
  }
});

it('shows a leader that is cut off, commits nothing, and steps down in a higher term', () => {
  const history = runs.find(({ name }) => name === 'two-leaders')!.states.map(([s1]) => s1!);
  const last = history.findLastIndex(isLeader);
  expect([termsOf(history[last]!.log), history[last]!.commitIndex]).toEqual([[1, 1], 1]);
  expect([history[last]!.currentTerm, history[last + 1]!.currentTerm]).toEqual([1, 2]);
});

it('ends with a repair that keeps the matching entry and replaces the rest', () => {
  const logs = runs.at(-1)!.states.map(([s1, s2]) => [termsOf(s1!.log), termsOf(s2!.log)]);
  expect(logs.map(([s1]) => s1)).toContainEqual([1, 1, 1, 1]);
  expect(logs.at(-1)).toEqual([
    [1, 2, 4],
    [1, 2, 4],
  ]);
});
