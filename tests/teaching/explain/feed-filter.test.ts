import { describe, expect, it } from 'vitest';
import type { TimedFact } from '../../../src/core/history/timed-fact.js';
import { factTrait, type FactTopic } from '../../../src/core/history/fact-traits.js';
import { isFactAboutNode, newestFeedLines } from '../../../src/teaching/explain/feed-filter.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import type { Fact } from '../../../src/core/simulation/facts.js';

const killed = (node: string): Fact => ({
  kind: 'killed',
  by: 'you',
  node,
  loses: [],
  term: 1,
  entries: 0,
});
const cut: Fact = { kind: 'link-cut', by: 'you', from: 'S1', to: 'S2', both: false };
const clientRequest: Fact = { kind: 'client-asked', call: 1, node: 'S3', command: 'GET x' };
const follows: Fact = {
  kind: 'leader-recognised',
  rule: 'followers-1',
  node: 'S2',
  leader: 'S1',
  term: 1,
};
const learned: Fact = {
  kind: 'commit-learned',
  rule: 'append-entries-5',
  node: 'S2',
  from: 1,
  to: 3,
  leaderCommit: 3,
};

const lost = (to: string, exchange: number): Fact => ({
  kind: 'call-refused',
  exchange,
  from: 'S3',
  to,
  path: '/append_entries',
  leg: 'request',
});

/** An event list with these facts, oldest first. */
function feedOf(...facts: readonly Fact[]): PersistentList<TimedFact> {
  return PersistentList.of(facts.map((fact, i) => ({ at: 10 * i, event: i, fact })));
}

function positions(...args: Parameters<typeof newestFeedLines>): readonly number[] {
  return newestFeedLines(...args).lines.map(({ position }) => position);
}

const ALL = { node: null, topic: null };

describe('a line of the feed', () => {
  it.each<readonly [FactTopic, Fact]>([
    ['elections', follows],
    ['log', learned],
    ['clients', clientRequest],
    ['faults', cut],
    ['faults', killed('S1')],
  ])('has the topic %s for %o', (topic, fact) => {
    expect(factTrait(fact, 'topic')).toBe(topic);
  });

  it('is about the node that acted, or about both ends of a link', () => {
    expect(['S1', 'S2', 'S3'].map((node) => isFactAboutNode(cut, node))).toEqual([
      true,
      true,
      false,
    ]);
    expect(['S1', 'S2', 'S3'].map((node) => isFactAboutNode(learned, node))).toEqual([
      false,
      true,
      false,
    ]);
  });
});

describe('The newest lines of the feed', () => {
  const feed = feedOf(killed('S1'), cut, clientRequest, follows, learned, killed('S2'));

  it('come newest first, up to the requested number', () => {
    expect(positions(feed, ALL, 60, 5000)).toEqual([6, 5, 4, 3, 2, 1]);
    expect(newestFeedLines(feed, ALL, 2, 5000)).toMatchObject({
      lines: [{ position: 6 }, { position: 5 }],
      rest: 4,
    });
  });

  it('can be filtered by node and by topic', () => {
    expect(positions(feed, { node: 'S2', topic: null }, 60, 5000)).toEqual([6, 5, 4, 2]);
    expect(positions(feed, { node: 'S2', topic: 'faults' }, 60, 5000)).toEqual([6, 2]);
    expect(positions(feed, { node: null, topic: 'clients' }, 60, 5000)).toEqual([3]);
  });

  it('are searched no further back than the limit', () => {
    expect(newestFeedLines(feed, { node: null, topic: 'clients' }, 60, 3)).toEqual({
      lines: [],
      rest: 3,
    });
    expect(newestFeedLines(feed, { node: null, topic: 'clients' }, 60, 6).rest).toBe(0);
  });

  it('read only up to the limit in a feed of a million facts', () => {
    let reads = 0;
    const long = {
      length: 1_000_000,
      at: () => {
        reads++;
        return { at: 0, event: 0, fact: cut };
      },
    } as unknown as PersistentList<TimedFact>;
    expect(newestFeedLines(long, { node: null, topic: 'log' }, 60, 5000).rest).toBe(995_000);
    expect(reads).toBe(5000);
  });

  it('merge recurring facts into one line, even when they alternate', () => {
    const both = [lost('S1', 1), lost('S2', 2)];
    const down = feedOf(
      killed('S1'),
      ...both,
      clientRequest,
      ...both,
      lost('S1', 3),
      lost('S2', 4),
    );
    const linesOf = (maxLines: number) => {
      const { lines, rest } = newestFeedLines(down, ALL, maxLines, 5000);
      return [...lines.map(({ position, times }) => [position, times]), rest];
    };
    expect(linesOf(60)).toEqual([[8, 2], [7, 2], [4, 1], [3, 1], [2, 1], [1, 1], 0]);
    // Repetitions are counted even if there is no room for another line.
    expect(linesOf(2)).toEqual([[8, 2], [7, 2], 4]);
  });

  it('keep a separate line for each repeated command of the user', () => {
    expect(positions(feedOf(killed('S1'), killed('S1')), ALL, 60, 5000)).toEqual([2, 1]);
  });

  it('are empty for an empty feed', () => {
    expect(newestFeedLines(PersistentList.empty, ALL, 60, 5000)).toEqual({ lines: [], rest: 0 });
  });
});
