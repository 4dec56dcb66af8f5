import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { FIGURE_2_BUG_NAMES, type BugName } from '../../../src/core/edits/bugs.js';
import {
  WorldCollectingRun,
  playFaultScript,
  arbitraryFaultScript,
} from '../../support/fault-scripts.js';
import {
  firstWorldWithFinding,
  firstDivergentWorld,
  judgeTexts,
  parseTraceTexts,
  summarizeFindings,
  formatOwnTrace,
  simulateWorlds,
} from '../../support/traces.js';

describe('a simulated run that is written as a trace and parsed again', () => {
  // `npm run soak` judges a thousand of them.
  it('has no findings under random faults', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(arbitraryFaultScript, (one) => {
        const run = new WorldCollectingRun({ seed: one.seed, nodes: one.nodes });
        playFaultScript(one, run);
        expect(summarizeFindings(judgeTexts(formatOwnTrace(run.worlds)))).toEqual([]);
      }),
      { numRuns: 12 },
    );
  });

  it('ends with the states that its nodes had', () => {
    const worlds = simulateWorlds(runSetupOfRepro(null, BUG_REPROS['always-truncates']), 1500);
    const { steps } = parseTraceTexts(formatOwnTrace(worlds)).recordings[0]!;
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
const FOUND_AT_OTHER_EVENT: Partial<Record<BugName, string>> = {
  'vote-forgotten': 'restarted',
  'term-forgotten': 'restarted',
  'log-forgotten': 'restarted',
  'heartbeats-do-not-count': 'append-accepted',
  'old-terms-restart-timer': 'append-refused',
  'match-not-reset': 'became-leader',
  'no-bounds-check': 'nothing',
  'commits-blindly': 'nothing',
};

describe.each(FIGURE_2_BUG_NAMES)('a run with the bug %s', { tags: 'slow' }, (bug) => {
  const worlds = simulateWorlds(runSetupOfRepro(bug, BUG_REPROS[bug]), 1500);

  it('has its first finding at the event that the engine marks as wrong', () => {
    const wrong = firstWorldWithFinding(worlds);
    const kinds = wrong?.event.facts.map(({ kind }): string => kind) ?? ['nothing'];
    const elsewhere = FOUND_AT_OTHER_EVENT[bug];
    const isAtExpectedEvent =
      elsewhere === undefined
        ? wrong?.events === firstDivergentWorld(worlds)?.events
        : kinds.includes(elsewhere);
    expect([isAtExpectedEvent, kinds]).toEqual([true, kinds]);
  });

  it('is matched to that bug if it has findings', () => {
    const { findings, matchingBugs: matches } = judgeTexts(formatOwnTrace(worlds));
    expect(findings.length === 0 ? [bug] : matches).toContain(bug);
  });
});

describe('a run with a bug in snapshots or members', { tags: 'slow' }, () => {
  it.each([
    ['old-snapshot-installed', 'snapshot-deletes'],
    ['one-majority', 'committed-by-few'],
    ['removed-leader-counts-itself', 'committed-by-few'],
    ['learner-stands', 'elected-by-few'],
    ['no-joint', 'promise-broken'],
  ] as const)('%s is judged as %s', (bug, kind) => {
    const { findings } = judgeTexts(
      formatOwnTrace(simulateWorlds(runSetupOfRepro(bug, BUG_REPROS[bug]), 1500)),
    );
    expect(findings.map(({ divergence }) => divergence.kind)).toContain(kind);
  });
});
