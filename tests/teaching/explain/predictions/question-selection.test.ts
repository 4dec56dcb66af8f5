import { describe, expect, it } from 'vitest';
import { advanceWorldOneEvent } from '../../../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { createWorld } from '../../../../src/core/simulation/world.js';
import {
  predictionQuestionFor,
  type PredictionQuestion,
} from '../../../../src/teaching/explain/predictions/prediction-question.js';
import {
  isWorthAsking,
  suggestSituation,
} from '../../../../src/teaching/explain/predictions/question-selection.js';

const WRITE: SimulationCommand = { do: 'request', to: 'leader', command: 'SET city = Berlin' };

/** A student who answers every question correctly, after an election and three writes. */
function createStudent(nodes: number) {
  let world = createWorld({ seed: 1, nodes });
  const asked: PredictionQuestion[] = [];
  function act(...commands: readonly SimulationCommand[]): void {
    const at = world.time;
    for (const command of commands) world = applyUserCommand(world, { at, command });
    while (world.time < at + 1500) {
      const question = predictionQuestionFor(world, (world = advanceWorldOneEvent(world)));
      if (question !== null && isWorthAsking(question, asked)) asked.push(question);
    }
  }
  const find = (role: 'leader' | 'follower') =>
    world.servers.find(({ node }) => (node.leadership !== null) === (role === 'leader'))!.id;
  act();
  for (let i = 0; i < 3; i++) act(WRITE);
  return { asked, act, find };
}

describe.each([3, 5])('The choice of questions with %i servers', (nodes) => {
  it('stops asking about a routine commit after two right answers', () => {
    expect(createStudent(nodes).asked.filter(({ outcome }) => outcome === 'commits')).toHaveLength(
      2,
    );
  });

  it('still asks when a bug causes a routine outcome', () => {
    const { asked } = createStudent(nodes);
    const commit = asked.find(({ outcome }) => outcome === 'commits')!;
    expect(isWorthAsking({ ...commit, byPaper: 'too-few' }, asked)).toBe(true);
  });

  it('suggests actions that each lead to a new question', () => {
    const { asked, act, find } = createStudent(nodes);
    expect(suggestSituation(asked.slice(0, 1))).toBeNull();
    expect(suggestSituation(asked)).toBe('split-vote');
    const followers = ['S1', 'S2', 'S3'].filter((id) => id !== find('leader')).slice(0, 2);
    act(...followers.map((node) => ({ do: 'time-out', node }) as const));

    expect(suggestSituation(asked)).toBe('outdated-candidate');
    const node = find('follower');
    act({ do: 'kill', node }, WRITE);
    act({ do: 'restart', node }, { do: 'time-out', node });

    expect(suggestSituation(asked)).toBe('two-leaders');
    act({ do: 'partition', groups: [[find('leader')]] }, WRITE);
    act(WRITE);
    act({ do: 'heal-all' });
    expect(suggestSituation(asked)).toBeNull();
  });
});
