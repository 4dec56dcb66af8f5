import { describe, expect, it } from 'vitest';
import { rerunWithCorrectRaft } from '../../../src/core/history/corrected-rerun.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { findMissingJointQuorums } from '../../../src/teaching/scenarios/missing-joint-quorums.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { CHALLENGE_GOALS } from '../../../src/teaching/scenarios/challenge-goals.js';
import {
  judgeChallengeAttempt,
  type ChallengeVerdict,
} from '../../../src/teaching/scenarios/challenge-verdict.js';
import { ExpectationTracker } from '../../../src/teaching/scenarios/expectation-tracker.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../src/teaching/scenarios/challenge-names.js';
import { openRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import {
  CHALLENGE_SOLUTIONS,
  OTHER_CHALLENGE_SOLUTIONS,
  on,
  type Solution,
} from '../../support/challenge-solutions.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const names = Object.keys(FEWEST_STEPS_BY_CHALLENGE) as ChallengeName[];

/** Applies a solution to a challenge, and returns the verdict. */
function attempt(name: ChallengeName, { steps, by }: Solution): ChallengeVerdict {
  const raftarium = newPage();
  const document = loadScenario(name);
  expect(openRunDocument(raftarium, document)).toEqual([]);
  const pass = (time: number) => raftarium.seekBy(Math.max(0, time - raftarium.playhead().time));
  for (const [at, command] of steps) {
    pass(at);
    raftarium.dispatch(command);
    const { facts } = raftarium.playhead().moment.world.event;
    expect(facts.find(({ kind }) => kind === 'command-refused')).toBeUndefined();
  }
  pass(by);
  const { id, actions } = raftarium.branch();
  expect(actions).toHaveLength(steps.length);
  const tracker = new ExpectationTracker(raftarium.run(), CHALLENGE_GOALS[name]);
  return judgeChallengeAttempt(
    name,
    tracker.at(id, raftarium.playhead().moment.world.events),
    actions,
  );
}

const newPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

const isDone = ({ solvedAt }: ChallengeVerdict) => solvedAt !== null;

const OTHER_BUG: SimulationCommand = { do: 'mistake', mistake: 'no-bounds-check', node: null };

describe.each(names)('The challenge %s', { tags: 'slow' }, (name) => {
  const { steps, by } = CHALLENGE_SOLUTIONS[name];

  it('has goals that are reached one after the other', () => {
    const expected = loadScenario(name).runDescription?.expect ?? [];
    expect(expected.length).toBeGreaterThan(0);
    expect(expected.every((one) => 'next' in one)).toBe(true);
  });

  it('is solved in the stated number of steps', () => {
    expect(isDone(attempt(name, { steps, by }))).toBe(true);
    expect(steps).toHaveLength(FEWEST_STEPS_BY_CHALLENGE[name]);
  });

  it('is solved in a second way', () => {
    expect(isDone(attempt(name, OTHER_CHALLENGE_SOLUTIONS[name]))).toBe(true);
  });

  it.each<[string, SimulationCommand]>([
    ['bug', name === 'own-fault' ? { ...OTHER_BUG, mistake: null } : OTHER_BUG],
    ['rules', { do: 'edit', edits: { vote: 'true' } }],
    ['cluster', { do: 'cluster', nodes: 5, preset: 'memory-only' }],
  ])('is voided by changing the %s, unless it is already solved', (voidedBy, command) => {
    expect(attempt(name, { steps: [...steps, [0, command]], by })).toMatchObject({
      solvedAt: null,
      voidedBy,
    });
    expect(isDone(attempt(name, { steps: [...steps, [by, command]], by }))).toBe(true);
  });

  it('keeps its bug when the user acts at the very beginning', () => {
    const raftarium = newPage();
    expect(openRunDocument(raftarium, loadScenario(name))).toEqual([]);
    const { mistakes } = raftarium.playhead().moment.world.oddities;
    raftarium.seekStart();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.seekBy(50);
    expect(raftarium.playhead().moment.world.oddities.mistakes).toEqual(mistakes);
  });

  it('is not solved by waiting', () => {
    expect(isDone(attempt(name, { steps: [], by: by + 2000 }))).toBe(false);
  });

  it('is not solved without the last step', () => {
    expect(isDone(attempt(name, { steps: steps.slice(0, -1), by }))).toBe(false);
  });
});

const wipe = (at: number, ...ids: string[]): Solution['steps'] =>
  ids.flatMap(
    (id) =>
      [
        [at, on('wipe', id)],
        [at, on('restart', id)],
      ] as const,
  );

describe('A shortcut does not solve', { tags: 'slow' }, () => {
  const write: SimulationCommand = { do: 'request', to: 'leader', command: 'SET x = 2' };
  const idle = [200, { do: 'clock', node: 'S1', rate: 1 }] as const;

  it.each<[ChallengeName, string, string | null, Solution['steps']]>([
    [
      'make-figure-8',
      'wiping every disk',
      'disk',
      [[0, on('time-out', 'S1')], ...wipe(400, 'S1', 'S2', 'S3', 'S4', 'S5')],
    ],
    [
      'two-in-one-term',
      'taking six steps',
      'steps',
      [...CHALLENGE_SOLUTIONS['two-in-one-term'].steps, idle, idle, idle],
    ],
    ['missing-entry', 'wiping every disk', 'disk', [[270, write], ...wipe(500, 'S1', 'S2', 'S3')]],
    ['two-answers', 'wiping every disk', 'disk', [[270, write], ...wipe(500, 'S1', 'S2', 'S3')]],
    ['change-the-members', 'wiping the voters', 'disk', wipe(70, 'S2', 'S3')],
    [
      'two-leaders',
      'leading the same term',
      null,
      [
        [270, { do: 'partition', groups: [['S3']] }],
        ...wipe(300, 'S1', 'S2'),
        [300, on('time-out', 'S1')],
      ],
    ],
    [
      'lost-and-found',
      'wiping the leader',
      null,
      [[435, write], ...wipe(600, 'S3'), [1200, write]],
    ],
    [
      'lost-and-found',
      'wiping before the request',
      null,
      [
        [435, on('wipe', 'S1')],
        [440, write],
        [600, on('restart', 'S1')],
      ],
    ],
    ['lost-write', 'wiping the entry', null, [[435, write], ...wipe(600, 'S1', 'S2', 'S3')]],
    [
      'three-splits',
      'having a single candidate',
      null,
      [
        [0, on('kill', 'S1')],
        [0, on('kill', 'S2')],
      ],
    ],
    ['term-ten', 'having only a candidate', null, [[270, { do: 'partition', groups: [['S1']] }]]],
    ['own-fault', 'crashing a server by hand', null, [[435, on('kill', 'S1')]]],
  ])('%s by %s', (name, _, voidedBy, steps) => {
    expect(attempt(name, { steps, by: 3500 })).toMatchObject({ solvedAt: null, voidedBy });
  });
});

it('With joint consensus, the solution of change-the-members fails for lack of the new majority', () => {
  const raftarium = newPage();
  const { steps, by } = CHALLENGE_SOLUTIONS['change-the-members'];
  const [at, command] = steps[0]!;
  openRunDocument(raftarium, loadScenario('change-the-members'));
  raftarium.seekBy(at - raftarium.playhead().time);
  raftarium.dispatch(command);
  raftarium.seekBy(by - at);
  const { tip } = runGeneratorToEnd(
    rerunWithCorrectRaft(raftarium.run(), raftarium.branch().id, raftarium.playhead().moment),
  )!;
  expect(tip.safety.violations).toEqual([]);
  expect(findMissingJointQuorums(tip.world)).toContainEqual(
    expect.objectContaining({ set: 'new', count: 0 }),
  );
});
