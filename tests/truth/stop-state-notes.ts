import { range } from 'd3';
import type { RaftNode } from '../../src/core/raft/node.js';
import { findServer, type World } from '../../src/core/simulation/world.js';

interface Past {
  readonly world: World;
  readonly node: (id: string) => RaftNode;
  /** A server's state after each earlier event at which it was running. */
  readonly earlier: (id: string) => readonly RaftNode[];
}

/** Sentences of generated stops, each with a check that reads only the servers' state. */
const CLAIMS: readonly (readonly [RegExp, (past: Past, ...values: string[]) => boolean])[] = [
  [
    /(S\d) reads term (\d+)(?:, its vote for (\w+))? and its log/g,
    ({ node, earlier }, id, term, vote = '') =>
      [node(id), earlier(id).at(-1)!].every(
        (one) =>
          one.currentTerm === Number(term) && (one.votedFor ?? '') === vote.replace('itself', id),
      ),
  ],
  [
    /(S\d) starts as a follower in term (\d+)/g,
    ({ node }, id, term) => node(id).currentTerm === Number(term),
  ],
  [
    /(S\d) had to lower nextIndex for (S\d) from (\d+) to (\d+)/g,
    ({ earlier }, leader, id, from, to) => {
      const values = earlier(leader).map(({ leadership }) => leadership?.nextIndex[id]);
      return (
        values.includes(Number(from)) &&
        values.indexOf(Number(from)) < values.lastIndexOf(Number(to))
      );
    },
  ],
  [
    /(S\d) has not committed entry (\d+) yet/g,
    ({ node }, id, index) => node(id).commitIndex < Number(index),
  ],
];

/** Returns the false claims in a stop's text. `worldAt` returns the world after a number of events. */
export function findFalseStateNotes(
  text: string,
  world: World,
  worldAt: (events: number) => World,
): readonly string[] {
  const past: Past = {
    world,
    node: (id) => findServer(world, id)!.node,
    earlier: (id) =>
      range(world.events)
        .map((i) => findServer(worldAt(i), id)!)
        .filter(({ status }) => status !== 'down')
        .map(({ node }) => node),
  };
  return CLAIMS.flatMap(([pattern, holds]) =>
    [...text.matchAll(pattern)]
      .filter((match) => !holds(past, ...match.slice(1)))
      .map(([claim]) => claim),
  );
}
