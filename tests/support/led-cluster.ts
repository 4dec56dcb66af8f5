import type { Origin } from '../../src/core/simulation/world.js';
import { TestRun } from './test-run.js';

/** A cluster that S1 has just begun to lead. Each message takes 10 ms. */
export function ledByS1(origin: Omit<Origin, 'seed'>): TestRun {
  const run = new TestRun({
    seed: 1,
    ...origin,
    settings: { latency: [10, 10], ...origin.settings },
  });
  run.do({ do: 'time-out', node: 'S1', keepsClock: true });
  return run.pass(60);
}

/** Sends `ADD x 1` several times, each after the last one is committed. */
export function commitAdds(run: TestRun, times: number): TestRun {
  for (let i = 0; i < times; i++) {
    run.do({ do: 'request', to: 'leader', command: 'ADD x 1' });
    run.pass(25);
  }
  return run;
}
