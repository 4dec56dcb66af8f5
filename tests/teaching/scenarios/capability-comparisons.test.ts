import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import type { TimedFact } from '../../../src/core/history/timed-fact.js';
import { capabilityComparisonWords } from '../../../src/i18n/catalogs/capability-comparisons.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import {
  comparisonForCapability,
  comparedCapabilityOf,
} from '../../../src/teaching/scenarios/capability-comparisons.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import type {
  CapabilityComparisonSide,
  ScenarioName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import { findMissingJointQuorums } from '../../../src/teaching/scenarios/missing-joint-quorums.js';
import type { SimulationCommand, TimedCommand } from '../../../src/core/simulation/command.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import type { Origin } from '../../../src/core/simulation/world.js';

/** The facts of a run up to a time in ms, and its last moment. */
function playUntil(origin: Origin, until: number) {
  const timedFacts: (Omit<TimedFact, 'event'> & { readonly moment: Moment })[] = [];
  let last = createFirstMoment(origin);
  for (let moment = nextMoment(last); moment.world.time <= until; moment = nextMoment(last)) {
    last = moment;
    for (const fact of moment.world.event.facts)
      timedFacts.push({ at: moment.world.time, fact, moment });
  }
  const all = (kind: Fact['kind']) => timedFacts.filter(({ fact }) => fact.kind === kind);
  /** The time from the last fact of one kind to the last of another. */
  const between = (from: Fact['kind'], to: Fact['kind']) =>
    all(to).at(-1)!.at - all(from).at(-1)!.at;
  const results = all('client-answered').filter(
    ({ fact }) => 'answer' in fact && 'result' in fact.answer,
  ).length;
  return { last, all, between, results };
}

function playSide(capability: CapabilityName, side: CapabilityComparisonSide) {
  const difference = comparisonForCapability(capability);
  return playUntil(difference[side], difference.to);
}

type Measure = (run: ReturnType<typeof playUntil>) => number;

const repair: Measure = (run) => run.between('became-leader', 'entries-deleted');
const wait: Measure = (run) => run.between('client-asked', 'client-answered');
const kept: Measure = (run) => [...run.last.world.servers[2]!.node.log].length;

describe('The two runs of a capability', () => {
  it.each(CAPABILITY_NAMES)('%s: share their seed and start, and link to each other', (name) => {
    const { without: withoutIt, with: withIt, from, to } = comparisonForCapability(name);
    expect([withoutIt.seed, withoutIt.nodes, withoutIt.disks]).toEqual([
      withIt.seed,
      withIt.nodes,
      withIt.disks,
    ]);
    expect(loadScenario(`with-${name}`).from).toBe(from);
    expect(to).toBeGreaterThan(from);
    expect(withIt.capabilities).toContain(name);
    expect(comparedCapabilityOf(`with-${name}`)).toBe(name);
    expect(comparedCapabilityOf(`without-${name}`)).toBe(name);
  });

  it('pre-vote: show a rejected pre-vote, which Predict can ask about', () => {
    expect(playSide('pre-vote', 'with').all('pre-vote-refused')).toHaveLength(2);
  });

  // Leaders, terms and values are expectations in the files.
  it.each<[CapabilityName, CapabilityComparisonSide, Measure]>([
    ['no-op', 'with', (run) => run.between('became-leader', 'committed')],
    ['fast-backup', 'without', repair],
    ['fast-backup', 'with', repair],
    ['transfer', 'without', (run) => run.between('killed', 'became-leader')],
    ['transfer', 'with', (run) => run.between('transfer-started', 'became-leader')],
    ['transfer', 'without', (run) => 12 - run.results],
    ['transfer', 'with', (run) => 12 - run.results],
    ['lease-reads', 'without', wait],
    ['snapshots', 'without', kept],
    ['snapshots', 'with', kept],
    ['learners', 'without', wait],
    ['learners', 'with', wait],
  ])('%s, %s: are described with the measured number', (name, side, measure) => {
    const measured = String(measure(playSide(name, side)));
    for (const words of Object.values(capabilityComparisonWords)) {
      const { title, why } = words[name][side];
      expect(`${title} ${why}`.match(/\b\d+/g)).toContain(measured);
    }
  });

  it('fast-backup: lower nextIndex ten times without it, and once with it', () => {
    expect(playSide('fast-backup', 'without').all('next-index-lowered')).toHaveLength(10);
    expect(playSide('fast-backup', 'with').all('next-index-lowered')).toHaveLength(1);
  });
});

const originOf = (name: ScenarioName) => loadScenario(name).run.origin;

/** A scenario in which other commands replace those of one kind. */
function replacing(
  name: ScenarioName,
  kind: SimulationCommand['do'],
  ...others: TimedCommand[]
): Origin {
  const { agenda = [], ...origin } = originOf(name);
  const all = [...agenda.filter(({ command }) => command.do !== kind), ...others];
  return { ...origin, agenda: all.toSorted((a, b) => a.at - b.at) };
}

const change = (at: number, ...voters: string[]): TimedCommand => ({
  at,
  command: { do: 'reconfigure', voters, learners: [] },
});

describe('The scenarios about members', () => {
  it('commit the write when add-first and remove-first change the members in the advised order', () => {
    const removing = replacing(
      'add-first',
      'reconfigure',
      change(100, 'S1', 'S2'),
      change(170, 'S1', 'S2', 'S4'),
    );
    const adding = replacing('remove-first', 'reconfigure', change(100, 'S1', 'S2', 'S3', 'S4'));
    expect([removing, adding].map((origin) => playUntil(origin, 400).results)).toEqual([1, 1]);
  });

  it.each([
    ['single-server', 1],
    ['joint-consensus', 0],
  ] as const)(
    'with %s, one of two voters removes the other and commits %i writes',
    (how, writes) => {
      const origin = replacing(
        'remove-first',
        'reconfigure',
        change(60, 'S1', 'S2'),
        change(150, 'S1'),
      );
      const run = playUntil({ ...origin, capabilities: ['no-op', how] }, 400);
      expect(run.all('configuration-refused')).toEqual([]);
      expect(run.results).toBe(writes);
    },
  );

  it('stay safe when two-changes is played without its bug', () => {
    expect(playUntil(replacing('two-changes', 'mistake'), 400).last.safety.violations).toEqual([]);
  });

  it('keep their first leader when removed-server is played with CheckQuorum', () => {
    const checking = playUntil(
      { ...originOf('removed-server'), capabilities: ['no-op', 'check-quorum', 'single-server'] },
      900,
    );
    expect(checking.all('became-leader')).toHaveLength(1);
  });

  it.each([
    ['learner-votes', 'S3', 'S2', ['S3']],
    ['stranger-vote', 'S2', 'S3', []],
  ] as const)(
    '%s: %s votes for %s by an older configuration',
    (name, node, candidate, learners) => {
      const { fact, moment } = playUntil(originOf(name), 420).all('vote-granted').at(-1)!;
      expect(fact).toMatchObject({ node, candidate });
      const voter = moment.world.servers.find(({ id }) => id === node)!;
      expect(configurationOf(voter.node)).toEqual({ voters: [['S1', 'S2']], learners });
    },
  );
});

const missingQuorumsAt = (name: ScenarioName, time: number) =>
  findMissingJointQuorums(playUntil(originOf(name), time).last.world);

describe('A missing majority', () => {
  const old = { set: 'old', voters: ['S1', 'S2', 'S3'], needed: 2 };

  it('is named for a candidate', () => {
    expect(missingQuorumsAt('with-joint-consensus', 380)).toMatchObject([
      { ...old, node: 'S4', of: 'votes', count: 0 },
    ]);
  });

  it('is named for a leader, until it is reached', () => {
    expect(missingQuorumsAt('two-majorities', 85)).toMatchObject([old, { set: 'new', count: 1 }]);
    expect(missingQuorumsAt('two-majorities', 150)).toMatchObject([
      { ...old, node: 'S1', of: 'copies', count: 1 },
    ]);
    expect(missingQuorumsAt('two-majorities', 255)).toEqual([]);
  });
});
