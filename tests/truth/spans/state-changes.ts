import type { NodeId } from '../../../src/core/raft/node.js';
import type { RaftServer } from '../../../src/core/server/raft-server.js';
import type { World } from '../../../src/core/simulation/world.js';
import { termIn } from '../paper-rules.js';

/** What can happen to a server, with the words that say so. Lower tiers matter more. */
export const CHANGES = {
  'changes its status': { tier: 1, words: /crashed|restarted|froze|thawed/ },
  'is elected': { tier: 1, words: /leads term|becomes the leader|won / },
  'steps down': { tier: 1, words: /steps? down|stepped down/ },
  commits: { tier: 2, words: /commits|committed/ },
  deletes: { tier: 3, words: /delete/ },
  campaigns: { tier: 3, words: /starts? an election/ },
  stores: { tier: 4, words: /store|appends/ },
  votes: { tier: 4, words: /(?<!to |not )votes? for/ },
  'learns of a commit': { tier: 4, words: /learns? that .* committed/ },
  concedes: { tier: 5, words: /gives? up (its|their) candidacy/ },
  rejects: { tier: 5, words: /rejects? S|refuses? to vote/ },
} as const;

export type ChangeName = keyof typeof CHANGES;

export interface StateChange {
  readonly name: ChangeName;
  readonly server: NodeId;
  readonly after: World;
}

function changesOf({ node: was, status }: RaftServer, after: RaftServer): readonly ChangeName[] {
  const is = after.node;
  if (status !== after.status) return ['changes its status'];
  const hasDeleted = termIn(is.log, was.log.length) !== termIn(was.log, was.log.length);
  const hasVoted =
    is.votedFor !== null && (is.votedFor !== was.votedFor || is.currentTerm !== was.currentTerm);
  const hasCommitted = is.commitIndex > was.commitIndex;
  const happened: Record<Exclude<ChangeName, 'changes its status' | 'rejects'>, boolean> = {
    'is elected': was.leadership === null && is.leadership !== null,
    'steps down': was.leadership !== null && is.leadership === null,
    commits: hasCommitted && is.leadership !== null,
    deletes: hasDeleted,
    campaigns: hasVoted && is.votedFor === is.id,
    stores: hasDeleted || is.log.length > was.log.length,
    votes: hasVoted && is.votedFor !== is.id,
    'learns of a commit': hasCommitted && is.leadership === null,
    concedes: was.candidacy !== null && (is.candidacy ?? is.leadership) === null,
  };
  return Object.entries(happened).flatMap(([name, holds]) => (holds ? (name as ChangeName) : []));
}

/** A rejection changes no state, so it is read from the reply that the server has sent. */
const hasRejected = (before: World, after: World, server: NodeId): boolean =>
  after.exchanges.some(({ id, to, reply }) => {
    const { success, voteGranted } = Object(reply?.body) as Record<string, unknown>;
    const isNew = before.exchanges.some((earlier) => earlier.id === id && earlier.reply === null);
    return to === server && isNew && (success === false || voteGranted === false);
  });

/** Lists what the servers did between consecutive worlds. It never reads an event's facts. */
export const changesIn = (worlds: readonly World[]): readonly StateChange[] =>
  worlds
    .slice(1)
    .flatMap((after, i) =>
      after.servers.flatMap((server, n) =>
        [
          ...changesOf(worlds[i]!.servers[n]!, server),
          ...(hasRejected(worlds[i]!, after, server.id) ? ['rejects' as const] : []),
        ].map((name) => ({ name, server: server.id, after })),
      ),
    );

export const mostImportant = (changes: readonly StateChange[]): readonly StateChange[] =>
  changes.filter(({ name }) =>
    changes.every((other) => CHANGES[other.name].tier >= CHANGES[name].tier),
  );

/** The running servers that can exchange messages with a server, including itself. */
export const reachedBy = ({ servers, cuts }: World, id: NodeId): readonly NodeId[] =>
  servers
    .filter((server) => server.status === 'up')
    .map((server) => server.id)
    .filter(
      (other, _, up) =>
        up.includes(id) &&
        !cuts.some((cut) => cut.includes(id) && cut.includes(other) && other !== id),
    );

export const reachesMajority = (world: World, id: NodeId): boolean =>
  2 * reachedBy(world, id).length > world.servers.length;

export const hasMajority = (world: World): boolean =>
  world.servers.some(({ id }) => reachesMajority(world, id));
