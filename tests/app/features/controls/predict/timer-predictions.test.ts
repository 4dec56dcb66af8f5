import { expect, it } from 'vitest';
import { currentHeadline } from '../../../../../src/app/diagrams/headline/current-headline.js';
import {
  submitPrediction,
  togglePredictionMode,
} from '../../../../../src/app/features/controls/predict/prediction-mode.js';
import { predictionStateOf } from '../../../../../src/app/store/state/app-state.js';
import { predictionAtPlayhead } from '../../../../../src/app/store/state/prediction-at-playhead.js';
import { scenarioAt } from '../../../../support/opened-scenario.js';
import { factPattern, words } from '../../../../support/words.js';

it('asks for a prediction when a timer triggers the decision', () => {
  const raftarium = scenarioAt('with-check-quorum', 100);
  const state = raftarium.store.getState;
  while (state().moment.world.servers[0]!.node.leadership) raftarium.stepEvent();
  // Go to just before the heartbeat at which S1 steps down.
  raftarium.seekBy(-1);
  togglePredictionMode(raftarium);
  for (let now = 0; state().playing && now < 5000; now += 16) raftarium.tick(16, now);
  expect(predictionAtPlayhead(state())?.question.decision).toBe('quorum');

  submitPrediction(raftarium, 'steps-down');
  expect(predictionStateOf(state().tool)).toMatchObject({ answerCount: 1, correctCount: 1 });
  expect(currentHeadline(state(), words.page).title).toMatch(factPattern('leader-steps-down'));
});
