import { describe, expect, it } from 'vitest';
import { momentAfterCommand, type Moment } from '../../../src/core/history/moment.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import { findLeaderCycle } from '../../../src/teaching/episodes/leader-cycle.js';
import {
  crash,
  cutOneWay,
  heal,
  momentsOfMoves,
  playWithLeader,
  timeOut,
  USUAL_TIMEOUTS,
  type Move,
} from '../../support/short-runs.js';

const CUT: readonly Move[] = [cutOneWay('S1', 'S2'), cutOneWay('S2', 'S1')];

/** Returns the moment of each win. The first is that of S1, before the moves. */
const winsOf = (moves: readonly Move[]): readonly Moment[] =>
  [...momentsOfMoves([timeOut('S1'), 50, ...moves], USUAL_TIMEOUTS)].filter(({ world }) =>
    world.event.facts.some(({ kind }) => kind === 'became-leader'),
  );

describe('A cycle of leaders', () => {
  it('begins with the second deposed leader, not with the first', () => {
    const cycles = winsOf([...CUT, 900]).map((moment) => findLeaderCycle(moment)?.nodes);
    expect(cycles.slice(0, 3)).toEqual([undefined, undefined, ['S1', 'S2']]);
  });

  it('is put down to the link that is cut in both directions', () => {
    expect(findLeaderCycle(winsOf([...CUT, 900])[2]!)).toMatchObject({
      isMutual: true,
      cause: { cause: 'cut-link', isBothWays: true },
    });
  });

  it('is also recognized among real servers, whose future is unknown', () => {
    const moment = winsOf([...CUT, 900])[2]!;
    const world = { ...moment.world, exchanges: [] };
    expect(findLeaderCycle({ ...moment, world, isObserved: true })?.nodes).toEqual(['S1', 'S2']);
  });

  it('is counted afresh after a delivery by hand', () => {
    const moment = winsOf([...CUT, 900])[2]!;
    const { time, exchanges } = moment.world;
    const command = { do: 'deliver', exchange: exchanges.find(isInFlight)!.id } as const;
    expect(findLeaderCycle(momentAfterCommand(moment, { at: time, command }))).toBeNull();
  });

  it.each<[string, readonly Move[]]>([
    ['after a repair', [...CUT, 900, heal, 1]],
    [
      'if the user has forced each election',
      [timeOut('S2'), 50, timeOut('S1'), 50, timeOut('S2'), 50],
    ],
    ['after a crash and one takeover', [crash('S1'), 900]],
  ])('is not named %s', (_, moves) => {
    expect(findLeaderCycle(playWithLeader(moves, USUAL_TIMEOUTS))).toBeNull();
  });
});
