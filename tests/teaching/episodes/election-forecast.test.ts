import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { endangersLeader } from '../../../src/teaching/episodes/election-forecast.js';
import { findLastFact } from '../../../src/teaching/explain/recent-facts.js';
import { isAction } from '../../../src/core/history/timed-fact.js';
import {
  crash,
  cutOneWay,
  lose,
  playWithLeader,
  slowLink,
  USUAL_TIMEOUTS,
  type Move,
} from '../../support/short-runs.js';

const lastAction = (moment: Moment) => findLastFact(moment, (_, timed) => isAction(timed))!;
const endangers = (moment: Moment) => endangersLeader(moment, lastAction(moment));

describe('The forecast of an election', () => {
  it.each<[string, readonly Move[], boolean]>([
    ['a cut link to a follower', [cutOneWay('S1', 'S2')], true],
    ['a very slow link to a follower', [slowLink('S1', 'S2', 500)], true],
    ['a cut link, once the election has come', [cutOneWay('S1', 'S2'), 290], true],
    ['a slightly slow link', [slowLink('S1', 'S2', 20)], false],
    ['a cut link between followers', [cutOneWay('S2', 'S3')], false],
    ['a crashed follower', [crash('S3')], false],
    [
      'an action before an election that comes anyway',
      [cutOneWay('S1', 'S2'), 30, cutOneWay('S3', 'S2')],
      false,
    ],
  ])('says whether %s makes the difference', (_, moves, expected) => {
    expect(endangers(playWithLeader(moves, USUAL_TIMEOUTS))).toBe(expected);
  });

  it('never blames a crashed follower on a lossy network with five servers', () => {
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
    const blamed = seeds.filter((seed) =>
      endangers(
        playWithLeader([lose(0.05), 10, crash('S5')], { ...USUAL_TIMEOUTS, seed, nodes: 5 }),
      ),
    );
    expect(blamed).toEqual([]);
  });

  it('knows nothing about real servers', () => {
    const moment = playWithLeader([cutOneWay('S1', 'S2')], USUAL_TIMEOUTS);
    expect(endangers({ ...moment, isObserved: true })).toBe(false);
  });

  it('looks ahead again after a message was delivered by hand', () => {
    const moment = playWithLeader([cutOneWay('S1', 'S2')], USUAL_TIMEOUTS);
    expect(endangers(moment)).toBe(true);
    const calm = { ...moment, world: { ...moment.world, cuts: [] } };
    expect(endangers(calm)).toBe(true);
    expect(endangers({ ...calm, deliveries: calm.deliveries.append(calm.world.events) })).toBe(
      false,
    );
  });
});
