import { describe, expect, it } from 'vitest';
import { rerunWithCorrectRaft } from '../../../src/core/history/corrected-rerun.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { findMissingJointQuorums } from '../../../src/teaching/scenarios/missing-joint-quorums.js';
import type { ExpectationStatuses } from '../../../src/teaching/scenarios/expectation.js';
import { ExpectationTracker } from '../../../src/teaching/scenarios/expectation-tracker.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import { openRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { CHALLENGE_SOLUTIONS, type Solution } from '../../support/challenge-solutions.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const names = Object.keys(FEWEST_STEPS_BY_CHALLENGE) as ChallengeName[];

/** Applies a solution to a challenge, and returns the final status of its goals. */
function attempt(name: ChallengeName, { steps, by }: Solution): ExpectationStatuses {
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
  const tracker = new ExpectationTracker(raftarium.run(), document.runDescription?.expect ?? []);
  return tracker.at(id, raftarium.playhead().moment.world.events);
}

const newPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

const isDone = (statuses: ExpectationStatuses) => statuses.every(({ is }) => is === 'met');

describe.each(names)('The challenge %s', (name) => {
  const { steps, by } = CHALLENGE_SOLUTIONS[name];

  it('has goals that are reached one after the other', () => {
    const expected = loadScenario(name).runDescription?.expect ?? [];
    expect(expected.length).toBeGreaterThan(0);
    expect(expected.every((one) => 'next' in one)).toBe(true);
  });

  it('is solved in the stated number of steps', () => {
    expect(attempt(name, { steps, by }).map(({ is }) => is)).not.toContain('open');
    expect(steps).toHaveLength(FEWEST_STEPS_BY_CHALLENGE[name]);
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
