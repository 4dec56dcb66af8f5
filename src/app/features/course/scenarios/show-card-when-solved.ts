import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { ExpectationTracker } from '../../../../teaching/scenarios/expectation-tracker.js';
import { goalsOfChallenge } from '../../../../teaching/scenarios/challenge-goals.js';
import { judgeChallengeAttempt } from '../../../../teaching/scenarios/challenge-verdict.js';
import type { Raftarium } from '../../../store/store.js';

/** While a challenge is open, brings its card to the front when its goal is reached or the attempt stops counting. */
export function showChallengeCardWhenSolved(
  raftarium: Raftarium,
  runDescription: RunDescription,
): void {
  const { store } = raftarium;
  if (store.getState().runDescription !== runDescription) return;
  let attempt = trackAttempt(raftarium, runDescription);
  let wasDecided = attempt.isDecided();
  const unsubscribe = store.subscribe((state) => {
    if (state.runDescription !== runDescription) return unsubscribe();
    if (state.liveSource !== null) return;
    // Track a new attempt if the run has changed. Restarting the challenge opens a new run with the same run
    // description.
    const isSameRun = attempt.run === raftarium.run();
    if (!isSameRun) attempt = trackAttempt(raftarium, runDescription);
    const wasOpen = isSameRun && !wasDecided;
    wasDecided = attempt.isDecided();
    if (wasDecided && wasOpen) raftarium.selectTab('story');
  });
}

function trackAttempt(raftarium: Raftarium, runDescription: RunDescription) {
  const run = raftarium.run();
  const tracker = new ExpectationTracker(run, goalsOfChallenge(runDescription));
  function isDecided(): boolean {
    // Read the position directly, because the store's `branch` still belongs to the previous run while a new run opens.
    const { branch, playhead } = raftarium.simulatedPosition();
    const { events } = playhead.moment.world;
    const { solvedAt, voidedBy } = judgeChallengeAttempt(
      runDescription.name,
      tracker.at(branch, events),
      run.branch(branch).actions,
      events,
    );
    return solvedAt !== null || voidedBy !== null;
  }
  return { run, isDecided };
}
