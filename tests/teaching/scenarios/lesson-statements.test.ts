import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { latestWriteLabel } from '../../../src/app/diagrams/stage/latest-write.js';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { visibleClientRequests } from '../../../src/core/history/tracked-client-requests.js';
import { findPartitionGroups } from '../../../src/core/simulation/partition-groups.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import { parseScenario } from '../../../src/teaching/scenarios/scenario-document.js';
import { termsOf } from '../../support/nodes.js';

/** The moment at which each step begins or ends. Tests count the steps from 0. */
function stepMomentsOf(name: string, edge: 'begins' | 'ends'): readonly Moment[] {
  const read = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')),
  );
  if (!read.ok) throw new Error(name);
  return read.value.runDescription!.lesson!.parts.flatMap((part) => {
    const { run } = SavedRunReplayer.of(part.run);
    let moment = run.at(0, 0);
    return computeStepRanges(part).map((range) => {
      while (moment.world.events < range[edge]) moment = run.next(0, moment);
      return moment;
    });
  });
}

const stepEndsOf = (name: string): readonly Moment[] => stepMomentsOf(name, 'ends');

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

describe('The lesson on five logs', () => {
  const ends = stepEndsOf('five-logs');
  const nodesAt = (step: number) => ends[step]!.world.servers.map(({ node }) => node);

  it('moves nextIndex back with each rejection, and repairs S3 first', () => {
    expect([3, 4].map((step) => nodesAt(step)[1]!.leadership)).toMatchObject([
      { nextIndex: { S1: 3, S3: 3, S4: 3, S5: 3 } },
      { nextIndex: { S1: 2 } },
    ]);
    expect(termsOf(nodesAt(4)[2]!.log)).toEqual([1, 2, 4]);
  });

  it('sends each follower a request with only x = 3', () => {
    expect(ends[0]!.world.exchanges.filter(({ from }) => from === 'S1')).toMatchObject(
      ['S2', 'S3'].map((to) => ({ to, request: { entries: [{ command: 'SET x = 3' }] } })),
    );
  });

  it('asks about the first check while only checks are in flight, and no server knows of a commit', () => {
    const { exchanges, servers } = stepMomentsOf('five-logs', 'begins')[3]!.world;
    expect(exchanges).toMatchObject(
      Array.from({ length: 4 }, () => ({ reply: null, request: { entries: [] } })),
    );
    expect(servers.map(({ node }) => node.commitIndex)).toEqual([0, 0, 0, 0, 0]);
  });

  it('sends entry 3 to all four followers after their rejections', () => {
    expect(ends[3]!.world.exchanges.map(({ request }) => request)).toMatchObject(
      Array.from({ length: 4 }, () => ({ prevLogIndex: 2, entries: [{ command: 'SET c = 4' }] })),
    );
  });

  it('ends the repair with five equal logs, before S2 could count the copies of an older entry', () => {
    const nodes = nodesAt(5);
    for (const { log } of nodes) expect([...log]).toEqual([...nodesAt(3)[1]!.log]);
    expect(nodes[1]!.leadership?.matchIndex).toEqual({ S1: 0, S3: 3, S4: 0, S5: 0 });
  });

  it('raises matchIndex only when the reply arrives', () => {
    expect([1, 2].map((step) => nodesAt(step)[0]!.leadership?.matchIndex)).toEqual([
      { S2: 2, S3: 2 },
      { S2: 3, S3: 2 },
    ]);
  });

  it('ends with five equal, committed logs', () => {
    for (const { log, commitIndex } of nodesAt(12))
      expect([termsOf(log), commitIndex]).toEqual([[1, 2, 4, 5], 4]);
  });

  it('loses the reply of S3, and then sends S3 the same entry again', () => {
    const events = [];
    for (let now = ends[10]!; now.world.events < ends[11]!.world.events; now = nextMoment(now))
      events.push(nextMoment(now).world.event);
    const facts = events.flatMap((event) => event.facts);
    expect(facts.filter(({ kind }) => kind === 'message-dropped')).toMatchObject([
      { to: 'S3', leg: 'reply' },
    ]);
    expect(events.at(-1)).toMatchObject({
      exchange: { to: 'S3', request: { entries: [{ command: 'SET d = 5' }] } },
    });
  });
});

it('The lesson on two leaders keeps each side’s servers adjacent, so that their bands do not cross', () => {
  expect(findPartitionGroups(stepEndsOf('two-leaders')[8]!.world)).toEqual([
    ['S1', 'S5'],
    ['S2', 'S3', 'S4'],
  ]);
});

it('The lesson on the disk has a candidate give up for a leader of its own term', () => {
  expect(stepEndsOf('disk')[5]!.world.servers[1]!.node).toMatchObject({
    currentTerm: 1,
    votedFor: 'S2',
    candidacy: null,
  });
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

describe('The lesson on the names in Figure 2', () => {
  const ends = stepEndsOf('figure-2').map(({ world }) => world.servers.map(({ node }) => node));

  it('has the votes and the indexes that its steps name', () => {
    expect(ends[0]![0]).toMatchObject({ currentTerm: 1, votedFor: 'S1' });
    expect(ends[1]!.map(({ votedFor }) => votedFor)).toEqual(['S1', 'S1', 'S1']);
    const indexes = ends
      .slice(1, 3)
      .map((nodes) => nodes.map(({ commitIndex, lastApplied }) => `${commitIndex} ${lastApplied}`));
    expect(indexes).toEqual([
      ['0 0', '0 0', '0 0'],
      ['1 1', '0 0', '0 0'],
    ]);
  });

  it('has the nextIndex and matchIndex for S2 that its steps name', () => {
    expect(ends.slice(4, 6).map((nodes) => nodes[2]!.leadership)).toMatchObject([
      { nextIndex: { S2: 3 }, matchIndex: { S2: 0 } },
      { nextIndex: { S2: 2 }, matchIndex: { S2: 0 } },
    ]);
  });

  it('commits by the matchIndex values, although a majority of the logs is longer', () => {
    expect(ends[6]!.map(({ log }) => log.length)).toEqual([4, 4, 2, 3, 1]);
    expect(ends[6]![0]).toMatchObject({
      commitIndex: 2,
      leadership: { matchIndex: { S2: 4, S3: 2, S4: 1, S5: 1 } },
    });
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
