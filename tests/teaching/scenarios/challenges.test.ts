import { describe, expect, it } from 'vitest';
import { rerun } from '../../../src/core/history/rerun.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { shortfallsIn } from '../../../src/teaching/scenarios/missing-quorums.js';
import type { Standings } from '../../../src/teaching/scenarios/expectation.js';
import { Following } from '../../../src/teaching/scenarios/expectation-tracker.js';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';
import { challenges, type ChallengeName } from '../../../src/teaching/scenarios/names.js';
import { openDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { solutions, type Solution } from '../../support/solutions.js';
import { preferences } from '../../support/preferences.js';

const names = Object.keys(challenges) as ChallengeName[];

/** Applies a solution to a challenge, and returns the final status of its goals. */
function attempt(name: ChallengeName, { steps, by }: Solution): Standings {
  const raftarium = fresh();
  const document = scenarioCalled(name);
  expect(openDocument(raftarium, document)).toEqual([]);
  const pass = (time: number) => raftarium.moveBy(Math.max(0, time - raftarium.playhead().time));
  for (const [at, command] of steps) {
    pass(at);
    raftarium.dispatch(command);
    const { facts } = raftarium.playhead().moment.world.event;
    expect(facts.find(({ kind }) => kind === 'command-refused')).toBeUndefined();
  }
  pass(by);
  const { id, actions } = raftarium.branch();
  expect(actions).toHaveLength(steps.length);
  const following = new Following(raftarium.run(), document.subject?.expect ?? []);
  return following.at(id, raftarium.playhead().moment.world.events);
}

const fresh = () => createRaftarium({ seed: 1 }, preferences);

const isDone = (standings: Standings) => standings.every(({ is }) => is === 'met');

describe.each(names)('The challenge %s', (name) => {
  const { steps, by } = solutions[name];

  it('has goals that are reached one after the other', () => {
    const expected = scenarioCalled(name).subject?.expect ?? [];
    expect(expected.length).toBeGreaterThan(0);
    expect(expected.every((one) => 'next' in one)).toBe(true);
  });

  it('is solved in the stated number of steps', () => {
    expect(attempt(name, { steps, by }).map(({ is }) => is)).not.toContain('open');
    expect(steps).toHaveLength(challenges[name]);
  });

  it('keeps its bug when the user acts at the very beginning', () => {
    const raftarium = fresh();
    expect(openDocument(raftarium, scenarioCalled(name))).toEqual([]);
    const { mistakes } = raftarium.playhead().moment.world.oddities;
    raftarium.toStart();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.moveBy(50);
    expect(raftarium.playhead().moment.world.oddities.mistakes).toEqual(mistakes);
  });

  it('is not solved by waiting', () => {
    expect(isDone(attempt(name, { steps: [], by: by + 2000 }))).toBe(false);
  });

  it('is not solved without the last step', () => {
    expect(isDone(attempt(name, { steps: steps.slice(0, -1), by }))).toBe(false);
  });
});

it('Joint consensus defeats the solution of change-the-members, which then lacks the new majority', () => {
  const raftarium = fresh();
  const { steps, by } = solutions['change-the-members'];
  const [at, command] = steps[0]!;
  openDocument(raftarium, scenarioCalled('change-the-members'));
  raftarium.moveBy(at - raftarium.playhead().time);
  raftarium.dispatch(command);
  raftarium.moveBy(by - at);
  const { tip } = atOnce(
    rerun(raftarium.run(), raftarium.branch().id, raftarium.playhead().moment),
  )!;
  expect(tip.safety.violations).toEqual([]);
  expect(shortfallsIn(tip.world)).toContainEqual(expect.objectContaining({ set: 'new', count: 0 }));
});
