import { describe, expect, it } from 'vitest';
import { begin, next, type Moment } from '../../../src/core/history/moment.js';
import { enFold } from '../../../src/i18n/en/fold.js';
import { enLog } from '../../../src/i18n/en/log.js';
import { valueOf } from '../../../src/core/kv/machine.js';
import { complete, type CapabilityName } from '../../../src/core/raft/capabilities.js';
import { lastUnfollowed } from '../../../src/external/trace-replay/unfollowed.js';
import type { Server } from '../../../src/core/server/server.js';
import { stateOf } from '../../../src/core/server/state.js';
import { serverOf, type Origin } from '../../../src/core/simulation/world.js';
import { fateInWords, fateOf, litAt } from '../../../src/app/features/state-machine/fate.js';
import { lackedBy, withSnapshot } from '../../../src/app/features/state-machine/preview.js';
import { edgeAt, indexAt, scaleOf } from '../../../src/app/features/state-machine/scale.js';
import { lengthsOf } from '../../../src/app/diagrams/log/layout.js';
import { looksOf } from '../../../src/app/diagrams/log/looks.js';
import { rowsOf } from '../../../src/app/diagrams/log/parts.js';
import { command, pass, until } from '../../support/moments.js';

function ledByS1(capabilities: CapabilityName[], more: Partial<Origin> = {}): Moment {
  const start = begin({ seed: 1, capabilities: complete(capabilities), ...more });
  return pass(command(start, { do: 'time-out', node: 'S1' }), 200);
}

const write = (moment: Moment, texts: readonly string[], numbered = {}) =>
  texts.reduce(
    (now, text) => pass(command(now, { do: 'request', to: 'S1', command: text, ...numbered }), 250),
    moment,
  );
const server = ({ world }: Pick<Moment, 'world'>, id: string) => serverOf(world, id) as Server;
const told = (moment: Moment, id: string, index: number) =>
  fateInWords(fateOf(moment, server(moment, id), index), enFold);
const looks = (moment: Moment, id: string) =>
  [...server(moment, id).node.log].map((_, i) => looksOf(server(moment, id), moment, enLog)(i + 1));
const { fate } = enFold;

describe('The effect of a log entry', () => {
  it.each(['DEL p/ and more', 'transaction', 'lease ends'])(
    'is unknown after the foreign command %s',
    (text) => {
      const foreign = write(write(ledByS1([]), ['SET p/1 = a']), [text], { foreign: true });
      expect([1, 2].map((index) => told(foreign, 'S1', index))).toEqual([
        [fate.left(1, 'p/1', 'a'), ''],
        [fate.unfollowed(2), ''],
      ]);
      const { log } = server(foreign, 'S1').node;
      expect([1, 2].map((index) => lastUnfollowed(log, index))).toEqual([0, 2]);
    },
  );

  it('names the value that it wrote, and the entry that overwrote it', () => {
    const commands = ['SET x = 1', 'SET y = a', 'ADD x 2', 'ADD y 1', 'GET x', 'DEL x'];
    const moment = command(write(ledByS1([]), commands), {
      do: 'request',
      to: 'S1',
      command: 'SET y = b',
    });
    expect([1, 2, 3, 4, 5, 6, 7].map((index) => told(moment, 'S1', index))).toEqual([
      [fate.left(1, 'x', '1'), fate.replaced(3)],
      [fate.left(2, 'y', 'a'), fate.stays],
      [fate.left(3, 'x', '3'), fate.replaced(6)],
      [fate.idle(4), ''],
      [fate.idle(5), ''],
      [fate.left(6, 'x', null), fate.stays],
      [fate.pending(7, 'S1'), ''],
    ]);
  });

  it('is only reported up to the entries that some node has not compacted', () => {
    let moment = write(ledByS1(['snapshots']), ['SET x = 1', 'SET y = 1']);
    moment = write(command(moment, { do: 'freeze', node: 'S3' }), ['SET x = 2']);
    expect(told(moment, 'S3', 1)[1]).toBe(fate.replaced(3));
    for (const node of ['S1', 'S2']) moment = command(moment, { do: 'compact', node });
    expect(told(moment, 'S3', 1)[1]).toBe(fate.staysUpTo(2));
    expect(told(moment, 'S1', 1)[0]).toBe(fate.folded(1, 'S1'));
  });

  it('highlights only values that the entry wrote, in every table and snapshot, under random faults', () => {
    let moment = ledByS1(['snapshots'], { settings: { snapshotAfter: 4 } });
    moment = command(moment, { do: 'weather', strength: 0.6 });
    const pairs: (string | null)[][] = [];
    for (let i = 0; i < 150; i++) {
      moment = pass(
        command(moment, { do: 'request', to: 'leader', command: `ADD k${i % 3} 1` }),
        60,
      );
      const { servers } = moment.world;
      expect(lengthsOf(servers).wanted).toBeGreaterThanOrEqual(0);
      const tables = servers.flatMap(({ node, machine }) => [
        [node.lastApplied, machine] as const,
        [node.log.start, stateOf(node.log.snapshot).machine] as const,
      ]);
      for (const one of servers.map((owner) => fateOf(moment, owner, owner.node.log.start + 1))) {
        for (const [index, values] of tables) {
          if (one.kind === 'left' && litAt(one, index) !== null)
            pairs.push([valueOf(values, one.key), one.value]);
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
    let moment = write(ledByS1(['snapshots']), ['SET x = 1', 'SET x = 2']);
    moment = write(command(moment, { do: 'kill', node: 'S3' }), ['SET x = 3', 'SET x = 4']);
    const world = withSnapshot(moment.world, server(moment, 'S1'), index);
    const marked = world.servers.map((one) => lackedBy(one, world));
    moment = command(command(moment, { do: 'compact', node: 'S1', index }), {
      do: 'restart',
      node: 'S3',
    });
    moment = until(moment, (now) => server(now, 'S3').node.log.length === 4);
    const isInstalled = server(moment, 'S3').node.log.snapshot !== null;
    expect(isInstalled).toBe(index > 2);
    expect(marked).toEqual([null, null, isInstalled ? 3 : null]);
  },
);

it('A snapshot preview does not mark a follower while the compacted entry is in flight to it', () => {
  let moment = command(ledByS1(['snapshots']), {
    do: 'link',
    from: 'S1',
    to: 'S3',
    latency: [90, 90],
    loss: null,
  });
  moment = command(moment, { do: 'request', to: 'S1', command: 'SET x = 1' });
  while (server(moment, 'S1').node.lastApplied === 0) moment = next(moment);
  const world = withSnapshot(moment.world, server(moment, 'S1'), 1);
  expect([server({ world }, 'S1').node.log.start, server({ world }, 'S3').node.log.length]).toEqual(
    [1, 0],
  );
  expect(lackedBy(server({ world }, 'S3'), world)).toBeNull();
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
      const scale = scaleOf(columns, folded, width, 14);
      expect(scale.x(columns)).toBeLessThan(width + 1);
      for (const index of [1, Math.ceil(columns / 2), columns]) {
        expect(indexAt(scale, (scale.x(index - 1) + scale.x(index)) / 2)).toBe(index);
        expect(edgeAt(scale, scale.x(index))).toBe(index);
      }
    }
  },
);

describe('The log diagram', () => {
  it.each([
    [null, 'skipped', '1'],
    ['sessions-of-the-leader', '', '2'],
  ] as const)(
    'crosses out a duplicate only where it was skipped (bug: %s)',
    (mistake, kind, value) => {
      const start = command(ledByS1(['sessions']), { do: 'mistake', mistake, node: null });
      const moment = write(start, ['ADD x 1', 'ADD x 1'], { client: 'C1', sequence: 1 });
      expect(server(moment, 'S2').machine).toEqual({ x: value });
      expect(looks(moment, 'S1').map((look) => look.kind)).toEqual(['', 'skipped']);
      expect(looks(moment, 'S2').map((look) => look.kind)).toEqual(['', kind]);
      expect(told(moment, 'S2', 2)[0]).toBe(
        mistake === null ? fate.skipped(2) : fate.left(2, 'x', value),
      );
    },
  );

  it('lists voters, then learners, then removed servers, and labels each configuration entry', () => {
    let moment = ledByS1(['learners', 'single-server'], { nodes: 5, members: ['S1', 'S3', 'S4'] });
    const rows = () => rowsOf(moment.world).map((row) => `${row.server.id} ${row.part}`);
    expect(rows()).toEqual(['S1 voter', 'S3 voter', 'S4 voter']);
    for (const voters of [
      ['S1', 'S3', 'S4'],
      ['S1', 'S4'],
    ]) {
      moment = pass(command(moment, { do: 'reconfigure', voters, learners: ['S2'] }), 110);
    }
    expect(rows()).toEqual(['S1 voter', 'S4 voter', 'S2 learner', 'S3 outsider']);
    for (const id of ['S1', 'S2']) {
      expect(looks(moment, id).map(({ text }) => text)).toEqual(['no-op', 'learner S2', '−S3']);
    }
  });
});
