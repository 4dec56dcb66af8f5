import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import type { RunClaim } from '../../../src/teaching/scenarios/claim.js';
import type { ScenarioDocument } from '../../../src/teaching/scenarios/scenario-document.js';
import type {
  Expectation,
  ExpectationStatus,
} from '../../../src/teaching/scenarios/expectation.js';
import { ExpectationTracker } from '../../../src/teaching/scenarios/expectation-tracker.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { sampleSize } from '../../support/sample-size.js';

/** The status of expectations at the end of a run. */
function statusesOf(document: ScenarioDocument, ...expectations: Expectation[]) {
  return playScenario(document, expectations).statuses;
}

const leaderCrash = loadScenario('leader-crash');

const outcomesOf = (...expectations: Expectation[]) =>
  statusesOf(leaderCrash, ...expectations).map((standing) => standing.is);

const at = (time: number, claim: RunClaim): Expectation => ({ at: time, ...claim });

// In this run, S3 is elected at 203 ms, killed at 460 and restarted at 1050; S2 leads from 649 on.
describe('The timing of an expectation', () => {
  it('“at” checks the state after all events of that ms', () => {
    expect(outcomesOf(at(202, { leader: 'S3' }), at(203, { leader: 'S3' }))).toEqual([
      'missed',
      'met',
    ]);
    expect(outcomesOf(at(459, { leader: 'S3' }), at(460, { leader: 'S3' }))).toEqual([
      'met',
      'missed',
    ]);
  });

  it('“by” is met if the claim held at any moment up to that time', () => {
    expect(outcomesOf({ by: 202, leader: 'S3' }, { by: 203, leader: 'S3' })).toEqual([
      'missed',
      'met',
    ]);
    expect(outcomesOf({ by: 1500, leader: 'S3' })).toEqual(['met']);
  });

  it('“never” is met if the claim held at no moment up to that time', () => {
    expect(outcomesOf({ never: 648, leader: 'S2' }, { never: 660, leader: 'S2' })).toEqual([
      'met',
      'missed',
    ]);
  });

  it('“next” is met if the claim holds once the previous expectation is met', () => {
    const s2: Expectation = { next: true, leader: 'S2' };
    const s3: Expectation = { next: true, leader: 'S3' };
    const none: Expectation = { next: true, leader: null };
    const end = at(1500, { leader: 'S2' });
    expect(outcomesOf(s3, none, s2, end)).toEqual(['met', 'met', 'met', 'met']);
    expect(outcomesOf(s2, s3, end)).toEqual(['met', 'missed', 'met']);
    expect(outcomesOf(s3, s3, end)).toEqual(['met', 'met', 'met']);
  });

  it('is recorded as the time of the deciding event', () => {
    const [met, missed] = statusesOf(
      leaderCrash,
      { by: 900, leader: 'S2', term: 2 },
      { never: 900, role: 'down', on: ['S3'] },
    ) as [ExpectationStatus, ExpectationStatus];
    expect(met).toMatchObject({ is: 'met', at: 649 });
    expect(missed).toMatchObject({ is: 'missed', at: 460 });
  });
});

describe('A claim', () => {
  it('checks the leader by name and term, or that there is any or none', () => {
    expect(
      outcomesOf(
        at(300, { leader: 'any', term: 1 }),
        at(300, { leader: 'any', term: 2 }),
        at(300, { leader: 'S3', term: [1, 4] }),
        at(300, { leader: 'S1' }),
        at(300, { leader: null }),
        at(500, { leader: null }),
      ),
    ).toEqual(['met', 'missed', 'met', 'missed', 'missed', 'met']);
  });

  it('checks a role on listed nodes, or on a number of nodes', () => {
    expect(
      outcomesOf(
        at(300, { role: 'follower', on: ['S1', 'S2'] }),
        at(300, { role: 'follower', on: ['S2', 'S3'] }),
        at(300, { role: 'follower', on: 2 }),
        at(300, { role: 'follower', on: 3 }),
        at(500, { role: 'down' }),
        at(300, { role: 'down' }),
        at(1100, { role: 'follower', on: ['S3'], term: 2 }),
        at(1100, { role: 'follower', on: ['S3'], term: 1 }),
      ),
    ).toEqual(['met', 'missed', 'met', 'missed', 'met', 'missed', 'met', 'missed']);
  });

  it('checks a whole log, or that a command is stored, missing or committed', () => {
    expect(
      outcomesOf(
        at(1000, { log: [1, 2], on: ['S2'] }),
        at(1000, { log: ['SET x = 1', 2], on: ['S2'] }),
        at(1000, { log: [1], on: ['S2'] }),
        at(1000, { log: [1], on: ['S3'] }),
        at(1000, { stored: 'SET y = 2', on: 2 }),
        at(1000, { stored: 'SET y = 2', on: 3 }),
        at(1000, { lacks: 'SET y = 2', on: ['S3'] }),
        at(1000, { lacks: 'SET y = 2', on: ['S2'] }),
        at(335, { committed: 'SET x = 1', on: ['S3'] }),
        at(335, { committed: 'SET x = 1', on: ['S2'] }),
        at(335, { stored: 'SET x = 1', on: ['S2'] }),
      ),
    ).toEqual(
      'met met missed met met missed met missed met missed met'.split(
        ' ',
      ) as ExpectationStatus['is'][],
    );
  });

  it('counts events on all nodes, or on listed ones', () => {
    expect(
      outcomesOf(
        at(1500, { elections: 2 }),
        at(1500, { elections: 1 }),
        at(1500, { elections: [1, 2] }),
        at(1500, { elections: 1, on: ['S2'] }),
        at(1500, { elections: 0, on: ['S1'] }),
        at(600, { elections: 1 }),
        at(1500, { acknowledged: 2 }),
        at(1500, { wins: 2, on: ['S2', 'S3'] }),
        at(1500, { panics: 0 }),
      ),
    ).toEqual('met missed met met met met met met met'.split(' ') as ExpectationStatus['is'][]);
  });

  it('counts the longest series of split votes', () => {
    const document = loadScenario('three-splits');
    const meeting = [0, 170, 325].map((time) => ({ at: time, command: { do: 'meet' as const } }));
    const origin: Origin = { ...document.run.origin, agenda: meeting };
    const run = { ...document, run: { ...document.run, origin } };
    const standings = statusesOf(
      run,
      at(160, { splitVotes: 0 }),
      at(175, { splitVotes: 1 }),
      at(700, { splitVotes: 3 }),
      at(3000, { splitVotes: [3, 5] }),
    );
    expect(standings.map((standing) => standing.is)).toEqual(['met', 'met', 'met', 'met']);
  });

  it.each([
    [['S2', 'S3'], 1],
    [['S2'], 0],
  ])('counts a split vote while a server is down: %j time out', (candidates, splitVotes) => {
    const agenda: Origin['agenda'] = [
      { at: 0, command: { do: 'kill', node: 'S1' } },
      ...candidates.map((node) => ({ at: 10, command: { do: 'time-out', node } as const })),
    ];
    const run = { ...leaderCrash.run, origin: { seed: 1, nodes: 3, agenda } };
    expect(statusesOf({ ...leaderCrash, run }, at(100, { splitVotes }))).toMatchObject([
      { is: 'met' },
    ]);
  });

  it('checks for a named violation, or for any', () => {
    const document = loadScenario('two-votes');
    const standings = statusesOf(
      document,
      at(300, { violation: 'election-safety' }),
      at(300, { violation: 'any' }),
      at(300, { violation: 'log-matching' }),
      { never: 193, violation: 'any' },
    );
    expect(standings.map((standing) => standing.is)).toEqual(['met', 'met', 'missed', 'met']);
  });
});

describe('The expectation tracker', () => {
  const expectations: readonly Expectation[] = [
    { by: 900, leader: 'S2', term: 2 },
    { at: 700, elections: 2 },
    { next: true, role: 'down', on: ['S1'] },
  ];

  it('returns the same statuses in whatever order moments are requested', { tags: 'slow' }, () => {
    const run = SavedRunReplayer.of(leaderCrash.run).run;
    let moment = run.at(0, 0);
    while (moment.world.time < 1200) moment = run.next(0, moment);
    const end = moment.world.events;
    const tracker = new ExpectationTracker(run, expectations);
    const standing = (events: number) => tracker.at(0, events).map((one) => one.is);
    expect(standing(end)).toEqual(['met', 'met', 'open']);
    expect(standing(0)).toEqual(['open', 'open', 'open']);
    for (let events = 0; events <= end; events++) {
      const fresh = new ExpectationTracker(run, expectations);
      expect(tracker.at(0, events)).toEqual(fresh.at(0, events));
    }
  });

  it('agrees with a new tracker after any actions and reverts', { tags: 'slow' }, async () => {
    const anyStep = fc.record({
      kind: fc.constantFrom('play', 'kill', 'restart', 'fork', 'revert'),
      n: fc.nat(60),
      isChecked: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(anyStep, { minLength: 20 }), (steps) => {
        const { run } = SavedRunReplayer.of(leaderCrash.run);
        const tracker = new ExpectationTracker(run, expectations);
        const saved = [run.saveBranches()];
        for (const { kind, n, isChecked } of steps) {
          const { id, tip } = run.branches[n % run.branches.length]!;
          if (kind === 'play') for (let i = 0; i < n; i++) run.next(id, run.branch(id).tip);
          else if (kind === 'fork') run.fork(id, tip.world.events);
          else if (kind === 'revert') run.revertTo(saved[n % saved.length]!);
          else run.addAction(id, tip, { at: tip.world.time, command: { do: kind, node: 'S1' } });
          saved.push(run.saveBranches());
          const fresh = new ExpectationTracker(run, expectations);
          for (const branch of isChecked ? run.branches : [])
            expect(tracker.at(branch.id, Infinity)).toEqual(fresh.at(branch.id, Infinity));
        }
      }),
      { numRuns: sampleSize(20, 100) },
    );
  });

  it('does not check the events before a reverted action again', () => {
    const { run } = SavedRunReplayer.of(leaderCrash.run);
    for (let i = 0; i < 100; i++) run.next(0, run.branch(0).tip);
    const [{ tip }, saved] = [run.branch(0), run.saveBranches()];
    run.addAction(0, tip, { at: tip.world.time, command: { do: 'kill', node: 'S1' } });
    const tracker = new ExpectationTracker(run, expectations);
    expect(tracker.at(0, Infinity).at(-1)?.is).toBe('met');
    run.revertTo(saved);
    const next = vi.spyOn(run, 'next');
    expect(tracker.at(0, Infinity).at(-1)?.is).toBe('open');
    expect(next).not.toHaveBeenCalled();
  });

  it('continues a branch from its parent’s statuses at the fork', () => {
    const run = SavedRunReplayer.of(leaderCrash.run).run;
    let moment = run.at(0, 0);
    while (moment.world.time < 1200) moment = run.next(0, moment);
    const tracker = new ExpectationTracker(run, expectations);
    tracker.at(0, moment.world.events);
    const early = run.atTime(0, 300);
    const command = { do: 'kill', node: 'S1' } as const;
    const branch = run.addAction(0, early, { at: 300, command });
    let there = branch.tip;
    while (there.world.time < 1200) there = run.next(branch.id, there);
    const { events } = there.world;
    expect(tracker.at(branch.id, events).map((one) => one.is)).toEqual(['missed', 'missed', 'met']);
    expect(tracker.at(branch.id, branch.fork)).toEqual(tracker.at(0, branch.fork));
    expect(tracker.at(0, moment.world.events).map((one) => one.is)).toEqual(['met', 'met', 'open']);
  });
});
