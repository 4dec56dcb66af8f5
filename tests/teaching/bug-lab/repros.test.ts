import { describe, expect, it } from 'vitest';
import { toRunFileJson } from '../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { commandToAddCapabilities } from '../../../src/teaching/bug-lab/add-required-capabilities.js';
import {
  runSetupOfRepro,
  type BugRepro,
  type BugSymptom,
} from '../../../src/teaching/bug-lab/repro-builders.js';
import { measureRun, type RunMetrics } from '../../../src/teaching/bug-lab/measure-run.js';
import { BUG_GROUPS, BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { BEGINNER_BUG_NAMES, BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { CAPABILITY_NAMES } from '../../../src/core/raft/capabilities.js';
import { checkedProperties } from '../../../src/core/safety/safety-state.js';
import { createWorld, nextEventAt } from '../../../src/core/simulation/world.js';
import { capabilitiesNeededByEdits } from '../../../src/core/edits/edit-requirements.js';

/** Time in ms for every run to show its bug. */
const DURATION_MS = 1500;

/** The broken properties of a run with their nodes, in order. */
function violationsIn(bug: BugName | null, run: BugRepro): readonly string[] {
  let moment: Moment = createFirstMoment(runSetupOfRepro(bug, run));
  const violations = new Set<string>();
  while (nextEventAt(moment.world) <= DURATION_MS) {
    moment = nextMoment(moment);
    for (const { property } of moment.safety.violations) violations.add(property);
    if (moment.world.event.facts.some(({ kind }) => kind === 'panicked')) violations.add('panic');
  }
  return [...violations];
}

const allRepros = Object.entries(BUG_REPROS) as [BugName, BugRepro][];

/** True if a measurement is as bad as expected with a bug. */
const isBad: {
  readonly [Key in keyof RunMetrics]: (withBug: number, withoutBug: number) => boolean;
} = {
  elections: (withBug, withoutBug) => withoutBug === 0 && withBug >= 20,
  successors: (withBug, withoutBug) => withoutBug === 0 && withBug > 0,
  repeated: (withBug, withoutBug) => withoutBug === 0 && withBug > 0,
  leaderless: (withBug, withoutBug) => withoutBug > 0 && withBug >= 3 * withoutBug,
  stale: (withBug, withoutBug) => withoutBug === 0 && withBug > 9000,
  committed: (withBug, withoutBug) => withBug < withoutBug,
  votes: (withBug, withoutBug) => withoutBug === 1 && withBug === 2,
};

const isMetric = (symptom: BugSymptom): symptom is keyof RunMetrics => symptom in isBad;

/** The first effect of a bug in a run: a broken property, or a bad measurement. */
function firstSymptomOf(bug: BugName, run: BugRepro): string | undefined {
  const [first] = violationsIn(bug, run);
  if (first !== undefined || !isMetric(run.breaks)) return first;
  const withBug = measureRun(runSetupOfRepro(bug, run))[run.breaks];
  const withoutBug = measureRun(runSetupOfRepro(null, run))[run.breaks];
  return isBad[run.breaks](withBug, withoutBug) ? run.breaks : undefined;
}

describe('Every bug', () => {
  it('is in exactly one group, with the five beginners’ bugs in the first', () => {
    const grouped = Object.values(BUG_GROUPS).flat();
    expect(grouped.toSorted()).toEqual(Object.keys(BUG_EDITS).toSorted());
    expect(BUG_GROUPS.first).toEqual(BEGINNER_BUG_NAMES);
  });

  it.each(allRepros)('%s: its repro shows the declared symptom', { tags: 'slow' }, (bug, run) => {
    expect(firstSymptomOf(bug, run)).toBe(run.breaks);
  });

  it.each(allRepros)('%s: its repro breaks nothing in correct Raft', { tags: 'slow' }, (_, run) => {
    expect(violationsIn(null, run)).toEqual([]);
  });

  it.each(allRepros)('%s: no command of its repro is rejected', { tags: 'slow' }, (bug, run) => {
    let moment = createFirstMoment(runSetupOfRepro(bug, run));
    const last = run.agenda?.at(-1)?.at ?? 0;
    while (nextEventAt(moment.world) <= last) {
      moment = nextMoment(moment);
      expect(moment.world.event.facts.map(({ kind }) => kind)).not.toContain('command-refused');
    }
  });

  it.each(allRepros)('%s: its repro can be saved and read back', { tags: 'slow' }, (bug, run) => {
    const origin = runSetupOfRepro(bug, run);
    const branch = { name: null, parent: null, fork: 0, actions: [], events: 0 };
    const view = { branch: 0, events: 0, time: 0, speed: 1 / 50, selected: null };
    const read = parseScenario(toRunFileJson({ origin, branches: [branch] }, view));
    expect(read.ok && toRunFileJson(read.value.run, read.value.view)).toEqual(
      toRunFileJson({ origin, branches: [branch] }, view),
    );
  });

  it('without a measurable symptom causes a panic or a violation, and together they cover all properties', () => {
    const symptoms = new Set(
      allRepros.map(([, { breaks }]) => breaks).filter((symptom) => !isMetric(symptom)),
    );
    // No bug in the lab makes a leader overwrite its own log.
    const known = checkedProperties(CAPABILITY_NAMES).filter(
      (property) => property !== 'leader-append-only',
    );
    expect([...symptoms].toSorted()).toEqual([...known, 'panic'].toSorted());
  });
});

it.each(CAPABILITY_NAMES)('%s has at least two bugs of its own', (capability) => {
  const own = Object.values(BUG_EDITS).filter(
    (edits) => capabilitiesNeededByEdits(edits)[0] === capability,
  );
  expect(own.length).toBeGreaterThanOrEqual(2);
});

it('the cluster for a bug gains the capabilities that it needs, and keeps the rest', () => {
  const cluster = { nodes: 4, members: ['S1', 'S2'] };
  const world = createWorld({ seed: 1, ...cluster, capabilities: ['pre-vote', 'single-server'] });
  expect(commandToAddCapabilities(['pre-vote'], world)).toBeNull();
  expect(commandToAddCapabilities(['joint-consensus'], world)).toMatchObject({
    ...cluster,
    capabilities: ['no-op', 'pre-vote', 'joint-consensus'],
  });
});

describe('a cluster that is left alone for ten seconds', { tags: 'slow' }, () => {
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

  function mean(metric: keyof RunMetrics, bug: BugName | null, run: BugRepro): number {
    const all = seeds.map((seed) => measureRun(runSetupOfRepro(bug, { ...run, seed }))[metric]);
    return all.reduce((sum, one) => sum + one, 0) / all.length;
  }

  it.each([
    ['one-timer', 26, 32],
    ['heartbeats-do-not-count', 52, 58],
  ] as const)('keeps holding elections with the bug %s', (bug, min, max) => {
    const elections = mean('elections', bug, BUG_REPROS[bug]);
    expect(elections).toBeGreaterThan(min);
    expect(elections).toBeLessThan(max);
    expect(mean('elections', null, BUG_REPROS[bug])).toBe(0);
  });

  it('is leaderless for longer when rejected vote requests reset the timer', () => {
    const name = 'refusals-restart-timer';
    const withBug = mean('leaderless', name, BUG_REPROS[name]);
    expect(withBug).toBeGreaterThan(2 * mean('leaderless', null, BUG_REPROS[name]));
  });

  it('never elects a leader when all nodes time out together', () => {
    expect(mean('leaderless', 'timeouts-not-random', BUG_REPROS['timeouts-not-random'])).toBe(
      10_000,
    );
  });
});
