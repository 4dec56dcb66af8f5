import { describe, expect, it } from 'vitest';
import { headlineForMoment } from '../../../../src/app/diagrams/headline/headline-content.js';
import { Run } from '../../../../src/core/history/run.js';
import type { Moment } from '../../../../src/core/history/moment.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { isInFlight } from '../../../../src/core/simulation/exchange.js';
import { nextEventAt } from '../../../../src/core/simulation/world.js';
import { en } from '../../../../src/i18n/en/words.js';
import { runSetupOfRepro } from '../../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../src/teaching/bug-lab/repros.js';
import { findProofGap } from '../../../../src/teaching/explain/violations/proof-gap.js';
import { collectViolationEvidence } from '../../../../src/teaching/explain/violations/violation-evidence.js';
import { factPattern } from '../../../support/words.js';

const tipOf = (run: Run): Moment => run.branch(0).tip;

function act(run: Run, command: SimulationCommand, at = tipOf(run).world.time): void {
  while (nextEventAt(tipOf(run).world) <= at) run.next(0, tipOf(run));
  run.addAction(0, tipOf(run), { at, command });
}

/** Delivers the messages between some servers by hand, until none is left. */
function deliverAmong(run: Run, ...ids: readonly string[]): void {
  for (;;) {
    const next = tipOf(run).world.exchanges.find(
      (one) => isInFlight(one) && ids.includes(one.from) && ids.includes(one.to),
    );
    if (next === undefined) return;
    act(run, { do: 'deliver', exchange: next.id });
  }
}

/**
 * Elects S1, lets only S2 confirm its lease, and cuts it off. S2 is then elected and commits a write, and a client
 * reads from S1 at `readAt`.
 */
function runWithStaleRead({ rate = 1, readAt = 0, isShortened = false } = {}): Run {
  const run = new Run({
    seed: 1,
    capabilities: ['no-op', 'check-quorum', 'read-index', 'lease-reads'],
  });
  act(run, { do: 'clock', node: 'S1', rate });
  act(run, { do: 'time-out', node: 'S1' });
  deliverAmong(run, 'S1', 'S2');
  act(run, { do: 'partition', groups: [['S1']] });
  // S3 has not heard from S1, so its timer is not part of the lease.
  act(run, { do: 'time-out', node: 'S3' });
  if (isShortened) {
    act(run, { do: 'set-timer', node: 'S2', ms: 1 });
    run.next(0, tipOf(run));
  } else act(run, { do: 'time-out', node: 'S2' });
  deliverAmong(run, 'S2', 'S3');
  act(run, { do: 'request', to: 'S2', command: 'SET x = 4' });
  deliverAmong(run, 'S2', 'S3');
  act(run, { do: 'request', to: 'S1', command: 'GET x' }, readAt);
  return run;
}

function explain(run: Run) {
  while (tipOf(run).safety.violations.length === 0 && tipOf(run).world.time < 1000)
    run.next(0, tipOf(run));
  const violation = tipOf(run).safety.violations[0]!;
  const evidence = collectViolationEvidence(run, 0, violation);
  return {
    why: headlineForMoment(tipOf(run), en).why,
    causes: evidence.filter(({ wrong, event }) => wrong && event < violation.event),
    gap: findProofGap(violation, null, evidence),
  };
}

describe('A stale read by lease', () => {
  it('is blamed only on the forced timer that the lease relied on', () => {
    const run = runWithStaleRead();
    const { why, causes, gap } = explain(run);
    expect(why).toMatch(factPattern('lease-was-broken', { nodes: ['S2'], count: 1, leader: 'S1' }));
    expect(causes).toMatchObject([{ step: { kind: 'timeout', node: 'S2', leader: 'S1' } }]);
    expect(run.at(0, causes[0]!.event).world.event).toMatchObject({
      command: { do: 'time-out', node: 'S2' },
    });
    expect(gap).toEqual({ kind: 'lease-cut-short', node: 'S1', nodes: ['S2'] });
  });

  it('is not blamed on a forced timer if a slow clock stretched the lease beyond an election timeout', () => {
    const { why, causes, gap } = explain(runWithStaleRead({ rate: 0.25, readAt: 400 }));
    expect(why).toMatch(factPattern('rule-fresh-reads'));
    expect(causes).toEqual([]);
    expect(gap).toEqual({ kind: 'by-lease', node: 'S1' });
  });

  it.each(['lease-forgotten', 'lease-trusts-clock'] as const)(
    'is not blamed on a forced timer if the bug %s causes it',
    (bug) => {
      const { gap } = explain(new Run(runSetupOfRepro(bug, BUG_REPROS[bug])));
      expect(gap.kind).toBe('by-lease');
    },
  );
});

describe('A stale read after a shortened timer', () => {
  it('has the command that set the timer in its evidence', () => {
    const run = runWithStaleRead({ isShortened: true, readAt: 2 });
    const evidence = collectViolationEvidence(run, 0, tipOf(run).safety.violations[0]!);
    expect(evidence.filter(({ step }) => step.kind === 'timeout')).toMatchObject([
      { at: 0, step: { node: 'S2', leader: 'S1', isShortened: true } },
    ]);
  });
});
