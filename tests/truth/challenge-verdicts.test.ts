// @module-tag slow
import { randomLcg } from 'd3';
import { expect, it } from 'vitest';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../src/app/store/store.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { CHALLENGE_GOALS } from '../../src/teaching/scenarios/challenge-goals.js';
import { judgeChallengeAttempt } from '../../src/teaching/scenarios/challenge-verdict.js';
import { ExpectationTracker } from '../../src/teaching/scenarios/expectation-tracker.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import type { ChallengeName } from '../../src/teaching/scenarios/challenge-names.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import {
  CHALLENGE_SOLUTIONS,
  OTHER_CHALLENGE_SOLUTIONS,
  on,
} from '../support/challenge-solutions.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';
import { READINGS } from './challenge-readings.js';

/** Plays a known solution with some steps left out and random ones added. */
function playRandomAttempt(name: ChallengeName, random: () => number) {
  const below = (limit: number) => Math.floor(random() * limit);
  const { steps, by } = (below(2) ? CHALLENGE_SOLUTIONS : OTHER_CHALLENGE_SOLUTIONS)[name];
  const added = Array.from({ length: below(7) }, () => {
    const id = `S${1 + below(3)}`;
    const commands: SimulationCommand[] = [
      ...(['kill', 'restart', 'restart', 'wipe', 'freeze', 'thaw', 'time-out'] as const).map(
        (action) => on(action, id),
      ),
      { do: 'request', to: id, command: 'SET x = 2' },
      { do: 'partition', groups: [[id]] },
      { do: 'heal-all' },
      { do: 'meet' },
      { do: 'edit', edits: { vote: 'true' } },
    ];
    return [below(by), commands[below(commands.length)]!] as const;
  });
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(raftarium, loadScenario(name));
  for (const [at, command] of [...steps.filter(() => below(10) > 0), ...added].toSorted(
    ([a], [b]) => a - b,
  )) {
    raftarium.seekBy(Math.max(0, at - raftarium.playhead().time));
    raftarium.dispatch(command);
  }
  raftarium.seekBy(1200);
  return raftarium;
}

it.each(Object.keys(READINGS) as ChallengeName[])(
  'The verdict on %s agrees with its text in random attempts',
  (name) => {
    const { goal } = enScenarios.challengeDescriptions[name];
    const random = randomLcg(SEED);
    const differences: string[] = [];
    for (let i = 0; i < 60; i++) {
      const raftarium = playRandomAttempt(name, random);
      const run = raftarium.run();
      const { id, actions } = raftarium.branch();
      const { events } = raftarium.playhead().moment.world;
      const forbidden = actions.find(
        ({ timed: { command } }, step) =>
          command.do === 'edit' ||
          (command.do === 'wipe' && goal.includes('without wiping')) ||
          (step >= 5 && goal.includes('five steps')),
      );
      const moments = [run.at(id, 0)];
      while (moments.length <= (forbidden?.after ?? events))
        moments.push(run.next(id, moments.at(-1)!));
      const isSolved = READINGS[name](moments.map(({ world }) => world));
      const statuses = new ExpectationTracker(run, CHALLENGE_GOALS[name]).at(id, events);
      const { solvedAt } = judgeChallengeAttempt(name, statuses, actions);
      if (isSolved !== (solvedAt !== null))
        differences.push(
          `${isSolved ? 'miss' : 'false pass'}: ${JSON.stringify(actions.map(({ timed }) => timed))}`,
        );
    }
    expect(differences).toEqual([]);
  },
);
