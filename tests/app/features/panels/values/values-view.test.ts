import { describe, expect, it } from 'vitest';
import {
  createFirstMoment,
  nextMoment,
  type Moment,
} from '../../../../../src/core/history/moment.js';
import { enLogAnnotations } from '../../../../../src/i18n/en/log-annotations.js';
import {
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../../src/core/raft/capabilities.js';
import { lastOpaqueEntryIndex } from '../../../../../src/external/trace-replay/opaque-etcd-commands.js';
import type { RaftServer } from '../../../../../src/core/server/raft-server.js';
import { findServer, type Origin } from '../../../../../src/core/simulation/world.js';
import {
  indexNeedingSnapshot,
  worldAfterSnapshot,
} from '../../../../../src/app/features/panels/values/snapshot-preview.js';
import { createEntryAppearanceLookup } from '../../../../../src/app/diagrams/log/entry-appearance.js';
import { applyUserCommand, playFor, playUntil } from '../../../../support/moments.js';

function ledByS1(capabilities: CapabilityName[], more: Partial<Origin> = {}): Moment {
  const start = createFirstMoment({
    seed: 1,
    capabilities: withRequiredCapabilities(capabilities),
    ...more,
  });
  return playFor(applyUserCommand(start, { do: 'time-out', node: 'S1' }), 200);
}

const sendCommands = (moment: Moment, texts: readonly string[], numbered = {}) =>
  texts.reduce(
    (now, text) =>
      playFor(applyUserCommand(now, { do: 'request', to: 'S1', command: text, ...numbered }), 250),
    moment,
  );
const server = ({ world }: Pick<Moment, 'world'>, id: string) =>
  findServer(world, id) as RaftServer;
const cellLooks = (moment: Moment, id: string) =>
  [...server(moment, id).node.log].map((_, i) =>
    createEntryAppearanceLookup(server(moment, id), moment, enLogAnnotations)(i + 1),
  );

it.each(['DEL p/ and more', 'transaction', 'lease ends'])(
  'The values are uncertain after the foreign command %s',
  (text) => {
    const foreign = sendCommands(sendCommands(ledByS1([]), ['SET p/1 = a']), [text], {
      foreign: true,
    });
    const { log } = server(foreign, 'S1').node;
    expect([1, 2].map((index) => lastOpaqueEntryIndex(log, index))).toEqual([0, 2]);
  },
);

it.each([1, 2, 3, 4])(
  'A snapshot preview at index %i marks a follower exactly when it would then get InstallSnapshot',
  (index) => {
    let moment = sendCommands(ledByS1(['snapshots']), ['SET x = 1', 'SET x = 2']);
    moment = sendCommands(applyUserCommand(moment, { do: 'kill', node: 'S3' }), [
      'SET x = 3',
      'SET x = 4',
    ]);
    const world = worldAfterSnapshot(moment.world, server(moment, 'S1'), index);
    const marked = world.servers.map((one) => indexNeedingSnapshot(one, world));
    moment = applyUserCommand(applyUserCommand(moment, { do: 'compact', node: 'S1', index }), {
      do: 'restart',
      node: 'S3',
    });
    moment = playUntil(moment, (now) => server(now, 'S3').node.log.length === 4);
    const isInstalled = server(moment, 'S3').node.log.snapshot !== null;
    expect(isInstalled).toBe(index > 2);
    expect(marked).toEqual([null, null, isInstalled ? 3 : null]);
  },
);

it('A snapshot preview does not mark a follower while the compacted entry is in flight to it', () => {
  let moment = applyUserCommand(ledByS1(['snapshots']), {
    do: 'link',
    from: 'S1',
    to: 'S3',
    latency: [90, 90],
    loss: null,
  });
  moment = applyUserCommand(moment, { do: 'request', to: 'S1', command: 'SET x = 1' });
  while (server(moment, 'S1').node.lastApplied === 0) moment = nextMoment(moment);
  const world = worldAfterSnapshot(moment.world, server(moment, 'S1'), 1);
  expect([server({ world }, 'S1').node.log.start, server({ world }, 'S3').node.log.length]).toEqual(
    [1, 0],
  );
  expect(indexNeedingSnapshot(server({ world }, 'S3'), world)).toBeNull();
});

it('A snapshot preview marks a follower if the message with the compacted entry is lost', () => {
  const cut = applyUserCommand(ledByS1(['snapshots']), { do: 'partition', groups: [['S3']] });
  let moment = applyUserCommand(cut, { do: 'request', to: 'S1', command: 'SET x = 1' });
  while (server(moment, 'S1').node.lastApplied === 0) moment = nextMoment(moment);
  const world = worldAfterSnapshot(moment.world, server(moment, 'S1'), 1);
  expect(indexNeedingSnapshot(server({ world }, 'S3'), world)).toBe(1);
});

describe('The log diagram', () => {
  it.each([
    [null, 'skipped', '1'],
    ['sessions-of-the-leader', '', '2'],
  ] as const)('crosses out a duplicate only where it was skipped (bug: %s)', (bug, kind, value) => {
    const start = applyUserCommand(ledByS1(['sessions']), {
      do: 'mistake',
      mistake: bug,
      node: null,
    });
    const moment = sendCommands(start, ['ADD x 1', 'ADD x 1'], { client: 'C1', sequence: 1 });
    expect(server(moment, 'S2').machine).toEqual({ x: value });
    expect(cellLooks(moment, 'S1').map((look) => look.className)).toEqual(['', 'skipped']);
    expect(cellLooks(moment, 'S2').map((look) => look.className)).toEqual(['', kind]);
  });

  it('labels each configuration entry', () => {
    let moment = ledByS1(['learners', 'single-server'], { nodes: 5, members: ['S1', 'S3', 'S4'] });
    for (const voters of [
      ['S1', 'S3', 'S4'],
      ['S1', 'S4'],
    ]) {
      moment = playFor(
        applyUserCommand(moment, { do: 'reconfigure', voters, learners: ['S2'] }),
        110,
      );
    }
    for (const id of ['S1', 'S2']) {
      expect(cellLooks(moment, id).map(({ text }) => text)).toEqual(['no-op', 'learner S2', '−S3']);
    }
  });
});
