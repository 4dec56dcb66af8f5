import { describe, expect, it } from 'vitest';
import { findOriginalOfRerun } from '../../../src/core/history/corrected-rerun.js';
import { actionsLeadingTo } from '../../../src/core/history/run-commands.js';
import { Run, type RunData } from '../../../src/core/history/run.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';

function runWithEvents(count: number): Run {
  const run = new Run({ seed: 1 });
  for (let i = 0; i < count; i++) run.next(0, run.branch(0).tip);
  return run;
}

it('A branch inherits the actions before its fork, but not the one that it went back on', () => {
  const actions = [4, 5].map((after) => ({ after }));
  const branches = [
    { parent: null, fork: 0, actions },
    { parent: 0, fork: 5, actions: [] },
  ];
  expect(actionsLeadingTo({ branches } as unknown as RunData, 1)).toEqual([{ after: 4 }]);
});

describe('A branch with a fork at event 5', () => {
  it.each([
    [5, 5],
    [4, 10],
  ])('that is cut back to event %i ends at event %i', (events, end) => {
    const run = runWithEvents(10);
    run.fork(0, 5);
    run.truncate(0, run.at(0, events));
    expect(run.branch(0).tip.world.events).toBe(end);
  });
});

describe('A branch that replaces a bug', () => {
  it.each<[SimulationCommand, number | null]>([
    [{ do: 'mistake', mistake: null, node: null }, 0],
    [{ do: 'mistake', mistake: 'one-timer', node: null }, null],
    [{ do: 'kill', node: 'S1' }, null],
  ])('with %j is a rerun of branch %j', (command, original) => {
    const run = new Run({ seed: 1 });
    const start = run.at(0, 0);
    run.addAction(0, start, {
      at: 0,
      command: { do: 'mistake', mistake: 'half-is-majority', node: null },
    });
    const { id } = run.addAction(0, start, { at: 0, command });
    expect(findOriginalOfRerun(run, id)).toBe(original);
  });
});
