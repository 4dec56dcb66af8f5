import { expect, it } from 'vitest';
import { MAX_RECENT_MOMENTS } from '../../../src/core/history/recent-moments.js';
import { Run } from '../../../src/core/history/run.js';

function play(events: number) {
  const run = new Run({ seed: 1 });
  const moments = [run.at(0, 0)];
  while (moments.length <= events) moments.push(run.next(0, moments.at(-1)!));
  return { run, moments };
}

it('Going back reuses the moments that were just played', () => {
  const { run, moments } = play(150);
  expect(run.at(0, 140)).toBe(moments[140]);
  expect(run.atTime(0, moments[50]!.world.time)).toBeOneOf(moments.slice(50));
});

it('Older moments are forgotten, and are simulated again', () => {
  const { run, moments } = play(MAX_RECENT_MOMENTS + 20);
  expect(run.at(0, 10)).not.toBe(moments[10]);
  expect(run.at(0, 10).world).toEqual(moments[10]!.world);
});

it('A moment has a different successor on a branch that acts there', () => {
  const { run, moments } = play(20);
  const fork = moments[10]!;
  const { id } = run.addAction(0, fork, {
    at: fork.world.time,
    command: { do: 'kill', node: 'S1' },
  });
  expect(run.peek(id, fork).world.event.kind).toBe('command');
  expect(run.peek(0, fork).world).toEqual(moments[11]!.world);
});

it('Two branches keep their own moments after the fork, although their numbers are the same', () => {
  const { run, moments } = play(20);
  const fork = moments[10]!;
  const { id } = run.addAction(0, fork, {
    at: fork.world.time,
    command: { do: 'kill', node: 'S1' },
  });
  const statusOn = (branch: number) =>
    run.peek(branch, run.peek(branch, fork)).world.servers[0]?.status;
  expect([id, 0, id].map(statusOn)).toEqual(['down', 'up', 'down']);
});
