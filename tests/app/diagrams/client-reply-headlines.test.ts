import { expect, it } from 'vitest';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import type { TimedCommand } from '../../../src/core/simulation/command.js';
import { en } from '../../../src/i18n/en/words.js';
import { factPattern } from '../../support/words.js';

const write = (at: number, to: string): TimedCommand => ({
  at,
  command: { do: 'request', to, command: `SET x = ${at}` },
});

const repliesOfS1 = ({ world }: Moment) =>
  world.event.facts.filter((fact) => fact.kind === 'client-answered' && fact.node === 'S1');

/** S1 is cut off with two waiting clients, while S2 commits two other entries. Returns S1's reply to the clients. */
function replyAfterHealing(...before: readonly TimedCommand[]): Moment {
  const run = new Run({
    seed: 1,
    nodes: 3,
    capabilities: ['snapshots'],
    settings: { latency: [10, 10], snapshotAfter: 0, electionTimeout: [1000, 1500] },
    agenda: [
      { at: 10, command: { do: 'time-out', node: 'S1' } },
      { at: 60, command: { do: 'partition', groups: [['S1'], ['S2', 'S3']] } },
      write(62, 'S1'),
      write(63, 'S1'),
      { at: 80, command: { do: 'time-out', node: 'S2' } },
      write(140, 'S2'),
      write(141, 'S2'),
      ...before,
      { at: 290, command: { do: 'heal-all' } },
    ],
  });
  let moment = run.at(0, 0);
  while (repliesOfS1(moment).length === 0) moment = run.next(0, moment);
  expect(repliesOfS1(moment)).toHaveLength(2);
  return moment;
}

it('The headline names the snapshot when installing it ends the waiting requests', () => {
  const moment = replyAfterHealing({ at: 200, command: { do: 'compact', node: 'S2' } });
  const { title, why } = headlineForMoment(moment, en);
  expect(title).toMatch(factPattern('installs-snapshot'));
  expect(why).toMatch(factPattern('replaces-log', { node: 'S1' }));
});

it('The headline does not repeat itself when two clients get the same reply', () => {
  const moment = replyAfterHealing();
  const replies = moment.world.event.facts.filter(({ kind }) => kind === 'client-answered');
  const { title, why } = headlineForMoment(moment, en, replies);
  expect(title).toMatch(factPattern('replies-overwritten'));
  expect(why).not.toContain(title);
});
