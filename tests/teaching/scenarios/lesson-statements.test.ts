import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { latestWriteLabel } from '../../../src/app/diagrams/stage/latest-write.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { visibleClientRequests } from '../../../src/core/history/tracked-client-requests.js';
import { findPartitionGroups } from '../../../src/core/simulation/partition-groups.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { termsOf } from '../../support/nodes.js';

/** The moment at which each step ends. Tests count the steps from 0. */
function stepEndsOf(name: string): readonly Moment[] {
  const read = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(name);
  return read.value.runDescription!.lesson!.parts.flatMap((part) => {
    const { run } = SavedRunReplayer.of(part.run);
    let moment = run.at(0, 0);
    return computeStepRanges(part).map((range) => {
      while (moment.world.events < range.ends) moment = run.next(0, moment);
      return moment;
    });
  });
}

it('The lesson on majorities asks for two of them among five connected servers', () => {
  const { servers, cuts } = stepEndsOf('majority')[5]!.world;
  expect([servers.length, cuts]).toEqual([5, []]);
});

describe('The lesson on elections', () => {
  const ends = stepEndsOf('leader').map(({ world }) => world);

  it('has S1 start term 2 while the votes for term 1 are on their way', () => {
    const { servers, exchanges } = ends[8]!;
    expect(servers.map(({ node }) => `${node.currentTerm} ${node.votedFor}`)).toEqual([
      '2 S1',
      '1 S1',
      '1 S1',
    ]);
    expect(exchanges.map(({ from }) => from)).toEqual(['S1', 'S1', 'S1', 'S1']);
  });

  it('shows only the first heartbeats once the longer timers have worked', () => {
    expect(ends[9]!.exchanges).toHaveLength(2);
  });
});

it('The lesson on a crash starts with three votes for S1, and marks x = 2 as committed only with the read', () => {
  const nodes = stepEndsOf('leader-dies').map(({ world }) => world.servers.map(({ node }) => node));
  expect(nodes[0]!.map(({ votedFor }) => votedFor)).toEqual(['S1', 'S1', 'S1']);
  expect([nodes[3]![2]!.commitIndex, nodes[4]![2]!.commitIndex]).toEqual([1, 3]);
  expect(termsOf(nodes[4]![2]!.log)).toEqual([1, 1, 2]);
});

it('The lesson on a write sets x first on the leader, and then on all three', () => {
  const ends = stepEndsOf('write');
  const valuesAt = (step: number) =>
    ends[step]!.world.servers.map(({ machine }) => machine.get('x'));
  expect([valuesAt(2), valuesAt(5)]).toEqual([
    ['5', undefined, undefined],
    ['5', '5', '5'],
  ]);
});

it('The lesson on Figure 8 keeps each side’s servers adjacent, so that their bands do not cross', () => {
  expect(findPartitionGroups(stepEndsOf('own-term')[7]!.world)).toEqual([
    ['S1', 'S5'],
    ['S2', 'S3', 'S4'],
  ]);
});

describe('The lesson on retries', () => {
  const ends = stepEndsOf('only-once');

  it('keeps a client on the screen at the end of every step', () => {
    expect(ends.map((moment) => visibleClientRequests(moment).length)).not.toContain(0);
  });

  it('has the table of clients and the value of x that its steps describe', () => {
    const atS3 = ends.slice(4, 8).map(({ world }) => {
      const { sessions, machine } = world.servers[2]!;
      const rows = Object.entries(sessions.toRecord()).map(([id, { result }]) => `${id} ${result}`);
      return [rows.join(), machine.get('x')];
    });
    expect(atS3).toEqual([
      ['', undefined],
      ['C1 1', '1'],
      ['C1 1,C2 2', '2'],
      ['C1 1,C2 2', '2'],
    ]);
  });
});

// The leader is S1. Entry 1 is its no-op.
it.each([
  ['fourth-server', 0, 1, [2, 0]],
  ['fourth-server', 2, 1, [3, 0]],
  ['fourth-server', 3, 3, [3, 3, 1, 0]],
  ['fourth-server', 4, 4, [4, 4, 1, 4]],
  ['fourth-server', 6, 1, [1, 1, 1, 1]],
  ['fourth-server', 7, 2, [2, 2, 2, 1]],
  ['joint-consensus', 2, 1, [2, 1, 1, 0, 0]],
  ['joint-consensus', 4, 2, [3, 2, 2, 2, 2]],
  ['joint-consensus', 5, 3, [3, 2, 2, 3, 3]],
  ['joint-consensus', 6, 1, [2, 1, 1, 2, 2]],
])(
  'In %s, step %i ends with commit index %i and logs of lengths %j',
  { tags: 'slow' },
  (name, step, commitIndex, lengths) => {
    const nodes = stepEndsOf(name)[step]!.world.servers.map(({ node }) => node);
    expect([nodes[0]!.commitIndex, nodes.map(({ log }) => log.length)]).toEqual([
      commitIndex,
      lengths,
    ]);
  },
);

it.each([
  ['one-two', 2, ['x=1', 'x=1']],
  ['one-two', 4, ['x=3', 'x=2']],
  ['one-two', 5, ['x=2?', 'x=1']],
  ['one-two', 7, ['x=3', 'x=2']],
  ['majority', 6, ['x=2?', 'x=2', 'x=3', 'x=3', 'x=3']],
])('Only unconfirmed writes have a question mark in %s, step %i', (name, step, labels) => {
  const moment = stepEndsOf(name)[step]!;
  expect(moment.world.servers.map(({ node }) => latestWriteLabel(node, moment))).toEqual(labels);
});
