import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { enStateMachine } from '../../../src/i18n/en/state-machine.js';
import { enLog } from '../../../src/i18n/en/log.js';
import { getKvValue } from '../../../src/core/kv/machine.js';
import {
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { lastOpaqueEntryIndex } from '../../../src/external/trace-replay/opaque-etcd-commands.js';
import type { Server } from '../../../src/core/server/server.js';
import { stateInSnapshot } from '../../../src/core/server/replicated-state.js';
import { findServer, type Origin } from '../../../src/core/simulation/world.js';
import {
  describeEntryEffect,
  entryEffectOf,
  highlightedKeyAt,
} from '../../../src/app/features/state-machine/entry-effect.js';
import {
  indexNeedingSnapshot,
  worldAfterSnapshot,
} from '../../../src/app/features/state-machine/snapshot-preview.js';
import {
  nearestIndexBoundary,
  logIndexAtX,
  createLogIndexScale,
} from '../../../src/app/features/state-machine/log-scale.js';
import { measureLogs } from '../../../src/app/diagrams/log/log-layout.js';
import { entryAppearancesOf } from '../../../src/app/diagrams/log/entry-appearance.js';
import { orderLogRows } from '../../../src/app/diagrams/log/row-order.js';
import { applyUserCommand, playFor, playUntil } from '../../support/moments.js';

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
const server = ({ world }: Pick<Moment, 'world'>, id: string) => findServer(world, id) as Server;
const effectTexts = (moment: Moment, id: string, index: number) =>
  describeEntryEffect(entryEffectOf(moment, server(moment, id), index), enStateMachine);
const cellLooks = (moment: Moment, id: string) =>
  [...server(moment, id).node.log].map((_, i) =>
    entryAppearancesOf(server(moment, id), moment, enLog)(i + 1),
  );
const { outcomes } = enStateMachine;

describe('The effect of a log entry', () => {
  it.each(['DEL p/ and more', 'transaction', 'lease ends'])(
    'is unknown after the foreign command %s',
    (text) => {
      const foreign = sendCommands(sendCommands(ledByS1([]), ['SET p/1 = a']), [text], {
        foreign: true,
      });
      expect([1, 2].map((index) => effectTexts(foreign, 'S1', index))).toEqual([
        [outcomes.left(1, 'p/1', 'a'), ''],
        [outcomes.unfollowed(2), ''],
      ]);
      const { log } = server(foreign, 'S1').node;
      expect([1, 2].map((index) => lastOpaqueEntryIndex(log, index))).toEqual([0, 2]);
    },
  );

  it('names the value that it wrote, and the entry that overwrote it', () => {
    const commands = ['SET x = 1', 'SET y = a', 'ADD x 2', 'ADD y 1', 'GET x', 'DEL x'];
    const moment = applyUserCommand(sendCommands(ledByS1([]), commands), {
      do: 'request',
      to: 'S1',
      command: 'SET y = b',
    });
    expect([1, 2, 3, 4, 5, 6, 7].map((index) => effectTexts(moment, 'S1', index))).toEqual([
      [outcomes.left(1, 'x', '1'), outcomes.replaced(3)],
      [outcomes.left(2, 'y', 'a'), outcomes.stays],
      [outcomes.left(3, 'x', '3'), outcomes.replaced(6)],
      [outcomes.idle(4), ''],
      [outcomes.idle(5), ''],
      [outcomes.left(6, 'x', null), outcomes.stays],
      [outcomes.pending(7, 'S1'), ''],
    ]);
  });

  it('is only reported up to the entries that some node has not compacted', () => {
    let moment = sendCommands(ledByS1(['snapshots']), ['SET x = 1', 'SET y = 1']);
    moment = sendCommands(applyUserCommand(moment, { do: 'freeze', node: 'S3' }), ['SET x = 2']);
    expect(effectTexts(moment, 'S3', 1)[1]).toBe(outcomes.replaced(3));
    for (const node of ['S1', 'S2']) moment = applyUserCommand(moment, { do: 'compact', node });
    expect(effectTexts(moment, 'S3', 1)[1]).toBe(outcomes.staysUpTo(2));
    expect(effectTexts(moment, 'S1', 1)[0]).toBe(outcomes.folded(1, 'S1'));
  });

  it('highlights only values that the entry wrote, in every table and snapshot, under random faults', () => {
    let moment = ledByS1(['snapshots'], { settings: { snapshotAfter: 4 } });
    moment = applyUserCommand(moment, { do: 'weather', strength: 0.6 });
    const pairs: (string | null)[][] = [];
    for (let i = 0; i < 150; i++) {
      moment = playFor(
        applyUserCommand(moment, { do: 'request', to: 'leader', command: `ADD k${i % 3} 1` }),
        60,
      );
      const { servers } = moment.world;
      expect(measureLogs(servers).minVisible).toBeGreaterThanOrEqual(0);
      const tables = servers.flatMap(({ node, machine }) => [
        [node.lastApplied, machine] as const,
        [node.log.start, stateInSnapshot(node.log.snapshot).machine] as const,
      ]);
      for (const one of servers.map((owner) =>
        entryEffectOf(moment, owner, owner.node.log.start + 1),
      )) {
        for (const [index, values] of tables) {
          if (one.kind === 'left' && highlightedKeyAt(one, index) !== null)
            pairs.push([getKvValue(values, one.key), one.value]);
        }
      }
    }
    expect(pairs.length).toBeGreaterThan(50);
    expect(pairs.filter(([shown, left]) => shown !== left)).toEqual([]);
  });
});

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

it.each([
  [1, 0],
  [16, 0],
  [16, 16],
  [40, 20],
  [100_000, 0],
  [100_000, 99_990],
])(
  'A log of %i entries, %i of them compacted, fits rows of any width, and positions map back to indexes',
  (columns, folded) => {
    for (const width of [200, 290, 930]) {
      const scale = createLogIndexScale(columns, folded, width, 14);
      expect(scale.x(columns)).toBeLessThan(width + 1);
      for (const index of [1, Math.ceil(columns / 2), columns]) {
        expect(logIndexAtX(scale, (scale.x(index - 1) + scale.x(index)) / 2)).toBe(index);
        expect(nearestIndexBoundary(scale, scale.x(index))).toBe(index);
      }
    }
  },
);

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
    expect(effectTexts(moment, 'S2', 2)[0]).toBe(
      bug === null ? outcomes.skipped(2) : outcomes.left(2, 'x', value),
    );
  });

  it('lists voters, then learners, then removed servers, and labels each configuration entry', () => {
    let moment = ledByS1(['learners', 'single-server'], { nodes: 5, members: ['S1', 'S3', 'S4'] });
    const rows = () =>
      orderLogRows(moment.world).map((row) => `${row.server.id} ${row.memberKind}`);
    expect(rows()).toEqual(['S1 voter', 'S3 voter', 'S4 voter']);
    for (const voters of [
      ['S1', 'S3', 'S4'],
      ['S1', 'S4'],
    ]) {
      moment = playFor(
        applyUserCommand(moment, { do: 'reconfigure', voters, learners: ['S2'] }),
        110,
      );
    }
    expect(rows()).toEqual(['S1 voter', 'S4 voter', 'S2 learner', 'S3 outsider']);
    for (const id of ['S1', 'S2']) {
      expect(cellLooks(moment, id).map(({ text }) => text)).toEqual(['no-op', 'learner S2', '−S3']);
    }
  });
});
