import { expect, it } from 'vitest';
import { takeSnapshotAction } from '../../../../../src/app/features/controls/actions/selection-actions.js';
import { crash, playWithLeader, write, type Move } from '../../../../support/short-runs.js';

it.each<[string, readonly Move[], string | undefined]>([
  ['has applied an entry', [write(1), 50], undefined],
  ['has only stored an entry', [write(1)], 'nothingApplied'],
  ['has just taken one', [write(1), 50, { do: 'compact', node: 'S1' }], 'nothingApplied'],
  ['has crashed', [write(1), 50, crash('S1')], 'notRunning'],
])('says whether a server can take a snapshot when it %s', (_, moves, reason) => {
  const { servers } = playWithLeader(moves, { capabilities: ['snapshots'] }).world;
  expect(takeSnapshotAction(servers[0]!).impossible).toBe(reason);
});
