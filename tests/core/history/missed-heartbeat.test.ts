import { describe, expect, it } from 'vitest';
import {
  crash,
  cutOneWay,
  lose,
  playWithLeader,
  setClock,
  slowLink,
  timeOut,
  USUAL_TIMEOUTS,
  type Move,
} from '../../support/short-runs.js';

/** Returns what became of the heartbeat before the first timeout under a running leader. */
const firstMissed = (moves: readonly Move[]) =>
  [...playWithLeader([...moves, 900], USUAL_TIMEOUTS).feed].find(({ missed }) => missed)?.missed;

describe('The heartbeat for which a follower has waited in vain', () => {
  it.each<[string, readonly Move[], object]>([
    ['a cut link', [cutOneWay('S1', 'S2')], { node: 'S2', leader: 'S1', cause: 'cut-link' }],
    ['a slow link', [slowLink('S1', 'S2', 500)], { node: 'S2', cause: 'slow-heartbeat', ms: 500 }],
    [
      'a slow link, although the network also loses messages',
      [lose(0.001), slowLink('S1', 'S2', 500)],
      { cause: 'slow-heartbeat' },
    ],
    ['the network', [lose(0.9)], { cause: 'lost-heartbeat' }],
    ['the follower’s fast clock', [setClock('S2', 4)], { node: 'S2', cause: 'fast-clock' }],
    ['the leader’s slow clock', [setClock('S1', 0.25)], { leader: 'S1', cause: 'slow-clock' }],
    [
      'the interval',
      [{ do: 'configure', settings: { heartbeatInterval: 400 } }],
      { cause: 'rare-heartbeats', ms: 400 },
    ],
  ])('is put down to %s', (_, moves, expected) => {
    expect(firstMissed(moves)).toMatchObject(expected);
  });

  it.each<[string, readonly Move[]]>([
    ['the leader has crashed', [crash('S1')]],
    ['the user has forced the timeout', [timeOut('S2')]],
    ['only a follower’s clock is slow', [setClock('S2', 0.25)]],
  ])('does not exist if %s', (_, moves) => {
    expect(firstMissed(moves)).toBeUndefined();
  });
});
