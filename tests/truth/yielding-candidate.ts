import { timeOut, type Move } from '../support/short-runs.js';

/** Of five servers, S3 is still waiting for slow votes when S2 asks for its vote in a later term. */
export const YIELDING_CANDIDATE: readonly Move[] = [
  ...['S1', 'S4', 'S5'].map((from): Move => ({
    do: 'link',
    from,
    to: 'S3',
    latency: [400, 400],
    loss: null,
  })),
  timeOut('S3'),
  10,
  timeOut('S2'),
  15,
];
