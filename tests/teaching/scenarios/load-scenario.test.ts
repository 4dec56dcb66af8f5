import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { CLAIM_WILDCARD, type RunClaim } from '../../../src/teaching/scenarios/claim.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import {
  expectationDeadline,
  type Expectation,
} from '../../../src/teaching/scenarios/expectation.js';
import {
  expectationsFromMetadata,
  loadScenario,
} from '../../../src/teaching/scenarios/load-scenario.js';
import { FEWEST_STEPS_BY_CHALLENGE } from '../../../src/teaching/scenarios/challenge-names.js';
import {
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import { TestRun } from '../../support/test-run.js';

/** The scenarios that tell a story, whether or not the gallery lists them. */
const names = SCENARIO_NAMES.filter((name) => loadScenario(name).runDescription?.end !== undefined);

/** The expectations of a scenario. */
function expected(name: ScenarioName): readonly Expectation[] {
  const { runDescription } = loadScenario(name);
  return runDescription === undefined ? [] : expectationsFromMetadata(runDescription);
}

/** Every moment of a scenario, and the final status of its expectations. */
function playNamed(name: ScenarioName, expectations = expected(name)) {
  const moments: Moment[] = [];
  const { statuses } = playScenario(loadScenario(name), expectations, (moment) =>
    moments.push(moment),
  );
  return { moments, standings: statuses, last: moments.at(-1)! };
}

/** The same expectation with an impossible condition. */
function impossibleExpectation(expectation: Expectation): Expectation {
  if ('never' in expectation) return { never: expectation.never, role: 'follower' };
  const { at, by, ...claim } = { at: undefined, by: undefined, ...expectation };
  const when = at === undefined ? { by: by ?? 0 } : { at };
  return { ...when, ...impossible(claim) };
}

function impossible(claim: RunClaim): RunClaim {
  if ('leader' in claim) return { leader: CLAIM_WILDCARD, term: 99 };
  if ('role' in claim) return { ...claim, term: 99 };
  if ('log' in claim) return { ...claim, log: [...claim.log, 99] };
  if ('stored' in claim) return { ...claim, stored: 'SET y = 99' };
  if ('committed' in claim) return { ...claim, committed: 'SET y = 99' };
  if ('answered' in claim) return { ...claim, value: '99' };
  if ('members' in claim) return { ...claim, members: [...claim.members.flat().slice(1), 'S9'] };
  if ('snapshot' in claim) return { ...claim, snapshot: 99 };
  if ('lacks' in claim) return { ...claim, on: ['S99'] };
  if ('violation' in claim) return { violation: 'leader-append-only' };
  const { on, ...amount } = { on: undefined, ...claim };
  const [name] = Object.keys(amount);
  return { ...(on !== undefined && { on }), [name as 'panics']: 999 };
}

describe('The scenario library', () => {
  it('has a file for every name, and a name for every file', () => {
    const files = ['library', 'challenges'].flatMap((folder) =>
      readdirSync(`src/teaching/scenarios/${folder}`).map((file) => file.replace(/\.json$/, '')),
    );
    expect(files.toSorted()).toEqual([...SCENARIO_NAMES].toSorted());
    expect(new Set(SCENARIO_NAMES).size).toBe(SCENARIO_NAMES.length);
    expect(names.length).toBeGreaterThan(20);
    expect(Object.keys(FEWEST_STEPS_BY_CHALLENGE).length).toBeGreaterThan(8);
  });

  it.each(SCENARIO_NAMES)('holds %s as a file that can be opened by hand', (name) => {
    const folder = name in FEWEST_STEPS_BY_CHALLENGE ? 'challenges' : 'library';
    const text = readFileSync(`src/teaching/scenarios/${folder}/${name}.json`, 'utf8');
    expect(parseScenario(JSON.parse(text))).toEqual({ ok: true, value: loadScenario(name) });
  });
});

describe.each(names)('The scenario %s', { tags: 'slow' }, (name) => {
  const { moments, standings, last } = playNamed(name);
  const expectations = expected(name);

  it('meets all its expectations', () => {
    const missed = expectations.filter((_, i) => standings[i]?.is !== 'met');
    expect(missed).toEqual([]);
    expect(expectations.length).toBeGreaterThan(1);
  });

  it('misses each expectation when it is changed to an impossible one', () => {
    const others = expectations.map(impossibleExpectation);
    const instead = playNamed(name, others).standings;
    const met = others.filter((_, i) => instead[i]?.is !== 'missed');
    expect(met).toEqual([]);
  });

  it('is deterministic', () => {
    const again = playNamed(name);
    expect(again.moments.map(({ world }) => world.event)).toEqual(
      moments.map(({ world }) => world.event),
    );
  });

  it('opens before its first action, and ends within a minute at its speed', () => {
    const { from = 0, view, run } = loadScenario(name);
    const acts = run.origin.agenda?.map(({ at }) => at).filter((at) => at > from) ?? [];
    const first = Math.min(
      ...acts,
      ...expectations.map(expectationDeadline).filter((at) => at > from),
    );
    expect(first).toBeGreaterThan(from);
    const end = Math.max(...acts, ...expectations.map((one) => ('by' in one ? one.by : 0)));
    expect((end - from) / view.speed / 1000).toBeLessThan(60);
  });

  it('violates a safety property only if it expects a violation', () => {
    const breaks = expectations.some((one) => 'violation' in one && !('never' in one));
    expect(last.safety.violations.length > 0).toBe(breaks);
  });

  it('keeps every invariant of the engine', () => {
    const { run } = loadScenario(name);
    expect(() => new TestRun(run.origin).pass(last.world.time)).not.toThrow();
  });
});

describe('Figure 7', () => {
  it('makes the six followers reject AppendEntries 1, 6, 0, 0, 5 and 7 times', () => {
    const { moments } = playNamed('figure-7');
    const facts = moments.flatMap(({ world }) => world.event.facts);
    const refusals = ['S2', 'S3', 'S4', 'S5', 'S6', 'S7'].map(
      (id) =>
        facts.filter(
          ({ kind, ...fact }) => kind === 'append-refused' && 'node' in fact && fact.node === id,
        ).length,
    );
    expect(refusals).toEqual([1, 6, 0, 0, 5, 7]);
  });
});

it('stops One entry at a time where S2 commits less than leaderCommit beside its wrong entries', () => {
  const { stops = [] } = loadScenario('entry-by-entry').runDescription ?? {};
  const { world } = playNamed('entry-by-entry').moments[stops[1]?.events ?? 0]!;
  expect(world.event.facts).toContainEqual(
    expect.objectContaining({ kind: 'commit-learned', node: 'S2', to: 2, leaderCommit: 5 }),
  );
  expect([...world.servers[1]!.node.log].map(({ term }) => term)).toEqual([1, 1, 2, 2, 2]);
});

describe('The four indexes', () => {
  const { moments } = playNamed('four-indexes');

  it('have the values that the stops’ texts mention', () => {
    const { stops = [] } = loadScenario('four-indexes').runDescription ?? {};
    const indexes = stops.map(({ at }) => {
      const { servers = [] } = moments.findLast(({ world }) => world.time <= at)?.world ?? {};
      const [, leader, follower] = servers.map(({ node }) => node);
      const { nextIndex, matchIndex } = leader?.leadership ?? {};
      return {
        next: [nextIndex?.S1, nextIndex?.S3],
        match: [matchIndex?.S1, matchIndex?.S3],
        commit: [leader?.commitIndex, follower?.commitIndex],
      };
    });
    expect(indexes).toEqual([
      { next: [4, 4], match: [0, 0], commit: [3, 0] },
      { next: [4, 2], match: [0, 0], commit: [3, 0] },
      { next: [4, 4], match: [0, 3], commit: [3, 3] },
      { next: [4, 5], match: [0, 4], commit: [4, 3] },
      { next: [4, 5], match: [0, 4], commit: [4, 4] },
    ]);
  });

  it('include a lastApplied that always equals commitIndex', () => {
    const nodes = moments.flatMap(({ world }) => world.servers.map(({ node }) => node));
    expect(nodes.filter(({ lastApplied, commitIndex }) => lastApplied !== commitIndex)).toEqual([]);
  });
});

/** The commands of a scenario, without requests and bugs. */
function faultCommandsOf(name: ScenarioName) {
  const { agenda = [] } = loadScenario(name).run.origin;
  return agenda.filter(({ command }) => !['mistake', 'request'].includes(command.do));
}

describe('Figure 8', () => {
  it('has the same faults in all three variants', () => {
    expect(faultCommandsOf('figure-8-mistake')).toEqual(faultCommandsOf('figure-8'));
    expect(faultCommandsOf('figure-8-saved')).toEqual(faultCommandsOf('figure-8'));
  });

  it('loses a committed entry only without the rule about the leader’s own term', () => {
    expect(playNamed('figure-8').last.safety.violations).toEqual([]);
    expect(playNamed('figure-8-mistake').last.safety.violations[0]).toMatchObject({
      property: 'leader-completeness',
      nodes: ['S1', 'S5'],
      term: 5,
      index: 2,
    });
  });
});
