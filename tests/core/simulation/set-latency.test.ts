import { expect, it } from 'vitest';
import { playMoves } from '../../support/short-runs.js';

const command = { do: 'set-latency', from: 'S1', to: 'S2', ms: 60 } as const;

it.each([1, 500])('sets both directions to %i ms, and keeps the loss of each', (ms) => {
  const lossy = { do: 'link', from: 'S2', to: 'S1', latency: [5, 9], loss: 0.3 } as const;
  expect(playMoves([lossy, { ...command, ms }]).world.oddities.links).toEqual({
    'S1>S2': { latency: [ms, ms], loss: null },
    'S2>S1': { latency: [ms, ms], loss: 0.3 },
  });
});

it.each([{ ms: 0 }, { ms: 501 }, { ms: 1.5 }, { to: 'S1' }, { to: 'S9' }])(
  'changes no link for %o',
  (invalid) => {
    expect(playMoves([{ ...command, ...invalid }]).world.oddities.links).toEqual({});
  },
);
