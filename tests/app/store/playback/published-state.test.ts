// @module-tag slow
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { differOnlyInAnimatedParts } from '../../../../src/app/store/playback/redraw-throttle.js';
import { toRunDocument, openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

/** User actions that change what is shown. Numbers are ms or places, modulo the number available. */
const actions: readonly ((raftarium: Raftarium, n: number) => unknown)[] = [
  (raftarium, n) => raftarium.seekTime(n),
  (raftarium, n) => raftarium.seekBy(n - 300),
  (raftarium) => raftarium.stepEvent(),
  (raftarium) => raftarium.stepBackEvent(),
  (raftarium) => raftarium.seekStart(),
  (raftarium) => raftarium.seekEnd(),
  (raftarium) => raftarium.jumpToLandmark('election', 1),
  (raftarium) => raftarium.play(),
  (raftarium) => raftarium.pause(),
  (raftarium, n) => raftarium.tick(n, n),
  (raftarium) => raftarium.dispatch({ do: 'kill', node: 'S1' }),
  (raftarium, n) => raftarium.startNewRun({ seed: n }),
  (raftarium) => raftarium.returnToPreviousRun(),
  (raftarium, n) => {
    const branches = raftarium.run().branches;
    raftarium.goToBranch((branches[n % branches.length] ?? raftarium.branch()).id);
  },
  (raftarium, n) => {
    const branches = raftarium.run().branches.slice(1);
    const branch = branches[n % Math.max(1, branches.length)];
    if (branch !== undefined) raftarium.removeBranch(branch.id);
  },
  (raftarium) => openRunDocument(raftarium, toRunDocument(raftarium)),
];

it('The store’s moment is the playhead’s after any actions that leave the run paused', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(actions.length - 1), fc.nat(900)), { maxLength: 30 }),
      (sequence) => {
        const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
        for (const [actionIndex, n] of sequence) {
          actions[actionIndex]?.(raftarium, n);
          const { playing, moment, branch } = raftarium.store.getState();
          if (playing) continue;
          expect(moment).toBe(raftarium.playhead().moment);
          expect(branch.id).toBe(raftarium.branch().id);
        }
      },
    ),
    { numRuns: 300 },
  );
});

it('The animated playhead matches the store’s moment at any speed, with redraws throttled', () => {
  for (const speed of [1 / 50, 1 / 2, 5, 20]) {
    const raftarium = createRaftarium({ seed: 1, nodes: 9 }, returningVisitorPreferences);
    raftarium.dispatch({ do: 'weather', strength: 1 });
    raftarium.dispatch({ do: 'stream', to: 'leader', every: 200 });
    raftarium.setSpeed(speed);
    raftarium.play();
    const redrawn = new Set<object>();
    for (let now = 0; now < 3000; now += 16) {
      raftarium.tick(16, now);
      const { moment } = raftarium.store.getState();
      expect(differOnlyInAnimatedParts(moment, raftarium.visiblePlayhead().moment)).toBe(true);
      redrawn.add(moment);
    }
    // Every 150 ms on average, and a few at once.
    expect(redrawn.size).toBeLessThan(3000 / 150 + 12);
  }
});
