import type { Moment } from '../../../../src/core/history/moment.js';
import type { RunOutcome } from '../../../../src/core/history/record/outcome-types.js';
import { crash, cutOneWay, restart, write, type Move } from '../../../support/short-runs.js';

export const FIVE = { nodes: 5 };

/** The outcomes after the election of S1, with which `playWithLeader` begins. */
export const outcomesOf = ({ record }: Moment): RunOutcome[] => [...record.outcomes].slice(1);
export const kindsOf = (moment: Moment): RunOutcome['kind'][] =>
  outcomesOf(moment).map(({ kind }) => kind);

/** Cuts the links to one of three servers. */
export const deaf = (id: string): Move[] =>
  ['S1', 'S2', 'S3'].filter((one) => one !== id).map((one) => cutOneWay(one, id));

/** Cuts the links from one of three servers. */
export const mute = (id: string): Move[] =>
  ['S1', 'S2', 'S3'].filter((one) => one !== id).map((one) => cutOneWay(id, one));

export const slow = (from: string, to: string): Move => ({
  do: 'link',
  from,
  to,
  latency: [30, 30],
  loss: 0,
});

/** Makes servers miss a write, which the others commit. */
export const missWrite = (...ids: string[]): Move[] => [
  ...ids.map(crash),
  write(1),
  30,
  ...ids.map(restart),
];
