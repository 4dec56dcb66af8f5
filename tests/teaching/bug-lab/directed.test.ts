import { describe, expect, it } from 'vitest';
import { needsOf } from '../../../src/core/edits/lines.js';
import { readDocument, toDocument } from '../../../src/core/history/run-file.js';
import { begin, next, type Moment } from '../../../src/core/history/moment.js';
import { clusterFor } from '../../../src/teaching/bug-lab/cluster.js';
import {
  originOf,
  type Directed,
  type Harm,
} from '../../../src/teaching/bug-lab/repro-builders.js';
import { figuresOf, type Figures } from '../../../src/teaching/bug-lab/metrics.js';
import { GROUPS, runs } from '../../../src/teaching/bug-lab/repros.js';
import { FIRST_FIVE, mistakes, type MistakeName } from '../../../src/core/edits/bugs.js';
import { CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { propertiesOf } from '../../../src/core/safety/safety-state.js';
import { createWorld, nextEventAt } from '../../../src/core/simulation/world.js';

/** Time in ms for every run to show its bug. */
const LONG = 1500;

/** The broken properties of a run with their nodes, in order. */
function harmIn(mistake: MistakeName | null, run: Directed): readonly string[] {
  let moment: Moment = begin(originOf(mistake, run));
  const harm = new Set<string>();
  while (nextEventAt(moment.world) <= LONG) {
    moment = next(moment);
    for (const { property } of moment.safety.violations) harm.add(property);
    if (moment.world.event.facts.some(({ kind }) => kind === 'panicked')) harm.add('panic');
  }
  return [...harm];
}

const all = Object.entries(runs) as [MistakeName, Directed][];

/** True if a measurement is as bad as expected with a bug. */
const isBad: { readonly [Key in keyof Figures]: (wrong: number, right: number) => boolean } = {
  elections: (wrong, right) => right === 0 && wrong >= 20,
  successors: (wrong, right) => right === 0 && wrong > 0,
  repeated: (wrong, right) => right === 0 && wrong > 0,
  leaderless: (wrong, right) => right > 0 && wrong >= 3 * right,
  stale: (wrong, right) => right === 0 && wrong > 9000,
  committed: (wrong, right) => wrong < right,
  votes: (wrong, right) => right === 1 && wrong === 2,
};

const isFigure = (harm: Harm): harm is keyof Figures => harm in isBad;

/** The first effect of a bug in a run: a broken property, or a bad measurement. */
function caughtBy(mistake: MistakeName, run: Directed): string | undefined {
  const [first] = harmIn(mistake, run);
  if (first !== undefined || !isFigure(run.breaks)) return first;
  const wrong = figuresOf(originOf(mistake, run))[run.breaks];
  const right = figuresOf(originOf(null, run))[run.breaks];
  return isBad[run.breaks](wrong, right) ? run.breaks : undefined;
}

describe('Every bug', () => {
  it('is in exactly one group, with the five beginners’ bugs in the first', () => {
    const grouped = Object.values(GROUPS).flat();
    expect(grouped.toSorted()).toEqual(Object.keys(mistakes).toSorted());
    expect(GROUPS.first).toEqual(FIRST_FIVE);
  });

  it.each(all)('%s: its repro shows the declared symptom', (mistake, run) => {
    expect(caughtBy(mistake, run)).toBe(run.breaks);
  });

  it.each(all)('%s: its repro breaks nothing in correct Raft', (_, run) => {
    expect(harmIn(null, run)).toEqual([]);
  });

  it.each(all)('%s: no command of its repro is rejected', (mistake, run) => {
    let moment = begin(originOf(mistake, run));
    const last = run.agenda?.at(-1)?.at ?? 0;
    while (nextEventAt(moment.world) <= last) {
      moment = next(moment);
      expect(moment.world.event.facts.map(({ kind }) => kind)).not.toContain('command-refused');
    }
  });

  it.each(all)('%s: its repro can be saved and read back', (mistake, run) => {
    const origin = originOf(mistake, run);
    const branch = { name: null, parent: null, fork: 0, actions: [], events: 0 };
    const view = { branch: 0, events: 0, time: 0, speed: 1 / 50, selected: null };
    const read = readDocument(toDocument({ origin, branches: [branch] }, view));
    expect(read.ok && toDocument(read.value.run, read.value.view)).toEqual(
      toDocument({ origin, branches: [branch] }, view),
    );
  });

  it('that no metric shows causes a panic or a violation, and together they cover the properties', () => {
    const harms = new Set(all.map(([, { breaks }]) => breaks).filter((harm) => !isFigure(harm)));
    // No bug in the lab makes a leader overwrite its own log.
    const known = propertiesOf(CAPABILITIES).filter(
      (property) => property !== 'leader-append-only',
    );
    expect([...harms].toSorted()).toEqual([...known, 'panic'].toSorted());
  });
});

it.each(CAPABILITIES)('%s has at least two bugs of its own', (capability) => {
  const own = Object.values(mistakes).filter((edits) => needsOf(edits)[0] === capability);
  expect(own.length).toBeGreaterThanOrEqual(2);
});

it('the cluster for a bug gains the capabilities that it needs, and keeps the rest', () => {
  const cluster = { nodes: 4, members: ['S1', 'S2'] };
  const world = createWorld({ seed: 1, ...cluster, capabilities: ['pre-vote', 'single-server'] });
  expect(clusterFor('pre-vote-is-vote', world)).toBeNull();
  expect(clusterFor('no-joint', world)).toMatchObject({
    ...cluster,
    capabilities: ['no-op', 'pre-vote', 'joint-consensus'],
  });
});

describe('a cluster that is left alone for ten seconds', () => {
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

  function mean(figure: keyof Figures, mistake: MistakeName | null, run: Directed): number {
    const all = seeds.map((seed) => figuresOf(originOf(mistake, { ...run, seed }))[figure]);
    return all.reduce((sum, one) => sum + one, 0) / all.length;
  }

  it.each([
    ['one-timer', 26, 32],
    ['heartbeats-do-not-count', 52, 58],
  ] as const)('keeps holding elections with the bug %s', (mistake, least, most) => {
    const elections = mean('elections', mistake, runs[mistake]);
    expect(elections).toBeGreaterThan(least);
    expect(elections).toBeLessThan(most);
    expect(mean('elections', null, runs[mistake])).toBe(0);
  });

  it('is leaderless for longer when rejected vote requests reset the timer', () => {
    const name = 'refusals-restart-timer';
    const wrong = mean('leaderless', name, runs[name]);
    expect(wrong).toBeGreaterThan(2 * mean('leaderless', null, runs[name]));
  });

  it('never elects a leader when all nodes time out together', () => {
    expect(mean('leaderless', 'timeouts-not-random', runs['timeouts-not-random'])).toBe(10_000);
  });
});
