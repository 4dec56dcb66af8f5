import { describe, expect, it } from 'vitest';
import { createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader, type Origin } from '../../../src/core/simulation/world.js';
import { explainClickedEntry } from '../../../src/teaching/explain/clicked-entry.js';
import { applyUserCommand, playFor, playUntil } from '../../support/moments.js';

const after = (moment: Moment, ...commands: readonly SimulationCommand[]) =>
  commands.reduce(applyUserCommand, moment);

const countCopies = ({ world }: Moment) =>
  world.servers.filter(({ node }) => node.log.length > 0).length;

/** S1 leads, and this many servers have its first write. No reply has reached it. */
function withCopies(copies: number, origin: Partial<Origin> = {}): Moment {
  const first = createFirstMoment({ seed: 1, settings: { latency: [20, 25] }, ...origin });
  const led = playFor(after(first, { do: 'time-out', node: 'S1' }), 120);
  const sent = after(led, { do: 'request', to: 'S1', command: 'SET x = 1' });
  return playUntil(sent, (moment) => countCopies(moment) === copies);
}

const clicked = (moment: Moment) => explainClickedEntry(moment, 'S1', 1);

describe('A clicked entry', () => {
  it('can be lost while a server without it can win', () => {
    expect(clicked(withCopies(2, { nodes: 5 }))).toMatchObject({
      isCommitted: false,
      risk: { kind: 'at-risk' },
    });
  });

  it('is committed once a majority has it, before the leader knows', () => {
    expect(clicked(withCopies(3, { nodes: 5 }))).toMatchObject({
      kind: 'few-copies',
      isCommitted: true,
      risk: { kind: 'safe' },
    });
  });

  it('is safe before it is committed if half of the servers have it', () => {
    expect(clicked(withCopies(2, { nodes: 4 }))).toMatchObject({
      isCommitted: false,
      risk: { kind: 'safe' },
    });
  });

  it('is not committed by copies that a later leader makes', () => {
    const crashed = after(withCopies(2, { nodes: 5 }), { do: 'partition', groups: [['S1']] });
    const holder = crashed.world.servers.findLast(({ node }) => node.log.length > 0)?.id ?? '';
    const copied = playFor(after(crashed, { do: 'time-out', node: holder }), 400);
    expect([findLeader(copied.world)?.id, countCopies(copied)]).toEqual([holder, 5]);
    expect(clicked(copied)).toMatchObject({ isCommitted: false, risk: { kind: 'safe' } });
  });

  it('will be lost once a conflicting entry is committed', () => {
    const cut = playFor(after(withCopies(1), { do: 'partition', groups: [['S1']] }), 800);
    const written = after(cut, { do: 'request', to: 'leader', command: 'SET x = 2' });
    expect(clicked(cut)?.risk?.kind).toBe('at-risk');
    expect(clicked(playFor(written, 100))?.risk).toEqual({ kind: 'lost' });
  });

  it('has an unknown commit status if a majority had it before the run', () => {
    const disk = { currentTerm: 2, votedFor: null, log: [{ term: 1, command: 'SET x = 1' }] };
    const moment = createFirstMoment({ seed: 1, disks: [disk, disk, disk] });
    expect(clicked(moment)).toMatchObject({ isCommitted: null, risk: { kind: 'safe' } });
  });

  it.each([
    ['memory-only servers', () => withCopies(2, { preset: 'memory-only' })],
    [
      'a bug',
      () => after(withCopies(2), { do: 'mistake', mistake: 'no-up-to-date-check', node: null }),
    ],
    [
      'a wiped majority',
      () => after(withCopies(3), { do: 'wipe', node: 'S2' }, { do: 'wipe', node: 'S3' }),
    ],
    [
      'members that can change',
      () =>
        withCopies(3, { nodes: 4, members: ['S1', 'S2', 'S3'], capabilities: ['joint-consensus'] }),
    ],
  ])('gets no safety guarantee with %s', (_, play) => {
    expect(clicked(play())?.risk).toBeNull();
  });
});
