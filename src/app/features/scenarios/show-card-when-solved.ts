import type { RunDescription } from '../../../teaching/scenarios/scenario-document.js';
import { ExpectationTracker } from '../../../teaching/scenarios/expectation-tracker.js';
import { expectationsFromMetadata } from '../../../teaching/scenarios/load-scenario.js';
import type { Raftarium } from '../../store/store.js';

/** While a challenge is open, brings its card to the front when its goal is reached. */
export function showChallengeCardWhenSolved(
  raftarium: Raftarium,
  runDescription: RunDescription,
): void {
  const { store } = raftarium;
  if (store.getState().runDescription !== runDescription) return;
  let attempt = trackAttempt(raftarium, runDescription);
  let wasSolved = attempt.isSolved();
  const unsubscribe = store.subscribe((state) => {
    if (state.runDescription !== runDescription) return unsubscribe();
    if (state.liveSource !== null) return;
    // Track a new attempt if the run has changed. Restarting the challenge opens a new run with the same run
    // description.
    const isSameRun = attempt.run === raftarium.run();
    if (!isSameRun) attempt = trackAttempt(raftarium, runDescription);
    const wasUnsolved = isSameRun && !wasSolved;
    wasSolved = attempt.isSolved();
    if (wasSolved && wasUnsolved) raftarium.selectTab('story');
  });
}

function trackAttempt(raftarium: Raftarium, runDescription: RunDescription) {
  const run = raftarium.run();
  const tracker = new ExpectationTracker(run, expectationsFromMetadata(runDescription));
  function isSolved(): boolean {
    // Read the position directly, because the store's `branch` still belongs to the previous run while a new run opens.
    const { branch, playhead } = raftarium.simulatedPosition();
    return tracker.at(branch, playhead.moment.world.events).every(({ is }) => is === 'met');
  }
  return { run, isSolved };
}
