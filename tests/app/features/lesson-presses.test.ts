import { expect, it } from 'vitest';
import {
  activeLessonStep,
  openLessonStep,
} from '../../../src/app/features/lesson/lesson-runner.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { parseScenario } from '../../../src/teaching/scenarios/scenario-document.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

it('a press on an entry answers only if an answer names it, and only once', () => {
  const parsed = parseScenario({
    raftarium: 1,
    seed: 1,
    from: 800,
    agenda: ['Rome', 'Oslo', 'Lima'].map((city) => ({
      at: 500,
      do: 'request',
      command: `SET city = ${city}`,
    })),
    steps: [
      {
        ask: 'Which came later?',
        answers: [{ say: 'city = Rome' }, { say: 'city = Oslo', right: true }],
      },
    ],
  });
  if (!parsed.ok) throw new Error('invalid lesson');
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openLessonStep(raftarium, parsed.value.runDescription!, 0);
  const answers = [3, 2, 1].map((index) => {
    raftarium.store.getState().tool?.onEntryPress?.('S2', index);
    return activeLessonStep(raftarium.store.getState())?.progress.said[0];
  });
  expect(answers).toEqual([undefined, 1, 1]);
});
