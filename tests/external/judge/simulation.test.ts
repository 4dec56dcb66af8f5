import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { originOf } from '../../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../../src/teaching/bug-lab/repros.js';
import { FIGURE_2_MISTAKES, type MistakeName } from '../../../src/core/edits/bugs.js';
import { Noted, play, script } from '../../support/faults.js';
import {
  firstJudged,
  firstWrong,
  judged,
  readAll,
  told,
  traceOf,
  worldsOf,
} from '../../support/traces.js';

describe('a simulated run that is written as a trace and parsed again', () => {
  // `npm run soak` judges a thousand of them.
  it('has no findings under random faults', () => {
    fc.assert(
      fc.property(script, (one) => {
        const run = new Noted({ seed: one.seed, nodes: one.nodes });
        play(one, run);
        expect(told(judged(traceOf(run.worlds)))).toEqual([]);
      }),
      { numRuns: 12 },
    );
  });

  it('ends with the states that its nodes had', () => {
    const worlds = worldsOf(originOf(null, runs['always-truncates']), 1500);
    const { steps } = readAll(traceOf(worlds)).recordings[0]!;
    for (const { id, node, status } of worlds.at(-1)!.servers) {
      if (status === 'down') continue;
      const { state } = steps.findLast((step) => step.node === id)!;
      expect([...(state.log ?? [])]).toEqual([...node.log]);
      const { currentTerm, votedFor, commitIndex, lastApplied } = node;
      expect(state).toMatchObject({ currentTerm, votedFor, commitIndex, lastApplied });
    }
  });
});

/**
 * Bugs for which the judge finds another event than the engine, or none. For the engine, a different timer is no wrong
 * step; lost data only shows at the restart; and a node that panics records nothing.
 */
const ELSEWHERE: Partial<Record<MistakeName, string>> = {
  'vote-forgotten': 'restarted',
  'term-forgotten': 'restarted',
  'log-forgotten': 'restarted',
  'heartbeats-do-not-count': 'append-accepted',
  'old-terms-restart-timer': 'append-refused',
  'match-not-reset': 'became-leader',
  'no-bounds-check': 'nothing',
  'commits-blindly': 'nothing',
};

describe.each(FIGURE_2_MISTAKES)('a run with the bug %s', (mistake) => {
  const worlds = worldsOf(originOf(mistake, runs[mistake]), 1500);

  it('has its first finding at the event that the engine marks as wrong', () => {
    const wrong = firstJudged(worlds);
    const kinds = wrong?.event.facts.map(({ kind }): string => kind) ?? ['nothing'];
    const elsewhere = ELSEWHERE[mistake];
    const isThere =
      elsewhere === undefined
        ? wrong?.events === firstWrong(worlds)?.events
        : kinds.includes(elsewhere);
    expect([isThere, kinds]).toEqual([true, kinds]);
  });

  it('is matched to that bug if it has findings', () => {
    const { findings, mistakes: like } = judged(traceOf(worlds));
    expect(findings.length === 0 ? [mistake] : like).toContain(mistake);
  });
});

describe('a run with a bug in snapshots or members', () => {
  it.each([
    ['old-snapshot-installed', 'snapshot-deletes'],
    ['one-majority', 'committed-by-few'],
    ['removed-leader-counts-itself', 'committed-by-few'],
    ['learner-stands', 'elected-by-few'],
    ['no-joint', 'promise-broken'],
  ] as const)('%s is judged as %s', (mistake, kind) => {
    const { findings } = judged(traceOf(worldsOf(originOf(mistake, runs[mistake]), 1500)));
    expect(findings.map(({ what }) => what.kind)).toContain(kind);
  });
});
