import { range } from 'd3';
import type { RaftNode } from '../../src/core/raft/node.js';
import { findServer, type World } from '../../src/core/simulation/world.js';

interface Past {
  readonly world: World;
  readonly node: (id: string) => RaftNode;
  /** A server's state after each earlier event at which it was running. */
  readonly earlier: (id: string) => readonly RaftNode[];
}

const idsIn = (text: string): readonly string[] => text.match(/S\d/g) ?? [];
const termAt = ({ log }: RaftNode, index: number): number =>
  index > log.length ? 0 : log.at(index).term;

/** Sentences of generated stops, each with a check that reads only the servers' state. */
const CLAIMS: readonly (readonly [RegExp, (past: Past, ...values: string[]) => boolean])[] = [
  [
    /(S\d) still knows that it voted for (\w+) in term (\d+)/g,
    ({ node, earlier }, id, vote, term) =>
      [node(id), earlier(id).at(-1)!].every(
        (one) => one.currentTerm === Number(term) && one.votedFor === vote.replace('itself', id),
      ),
  ],
  [
    /(S\d) still knows that it is in term (\d+)/g,
    ({ node, earlier }, id, term) =>
      [node(id), earlier(id).at(-1)!].every((one) => one.currentTerm === Number(term)),
  ],
  [
    /(S\d) comes back in term (\d+), with ([^.]+)/g,
    ({ node }, id, term, vote) =>
      node(id).currentTerm === Number(term) && node(id).votedFor === (idsIn(vote)[0] ?? null),
  ],
  [
    /([^.?]+) compete for the votes of term (\d+)/g,
    ({ node }, ids, term) =>
      idsIn(ids).every((id) => node(id).votedFor === id && node(id).currentTerm === Number(term)),
  ],
  [
    /(?<=\. )((?:S\d|, | and )+) voted for (S\d)\./g,
    ({ node }, ids, candidate) => idsIn(ids).every((id) => node(id).votedFor === candidate),
  ],
  [
    /(\d+) ms for (S\d)/g,
    ({ node, world }, ms, id) => node(id).electionTimer?.deadline === world.time + Number(ms),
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
    /(S\d) rejects (S\d)’s AppendEntries: their logs differ at entry (\d+)/g,
    ({ node }, id, leader, index) =>
      termAt(node(id), Number(index)) !== termAt(node(leader), Number(index)),
  ],
  [
    /At this point, (S\d) is the leader of term (\d+)/g,
    ({ node }, id, term) => node(id).leadership !== null && node(id).currentTerm === Number(term),
  ],
  [
    /the cluster has no leader/g,
    ({ world }) => world.servers.every(({ node }) => node.leadership === null),
  ],
  [
    /All older entries in the leader’s log/g,
    ({ world }) =>
      world.servers.some(
        ({ node }) =>
          node.leadership !== null &&
          range(node.commitIndex + 1, node.log.length + 1).every(
            (i) => termAt(node, i) === node.currentTerm,
          ),
      ),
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
