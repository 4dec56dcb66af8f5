import type { NodeId } from '../../../src/core/raft/node.js';
import type { RaftServer } from '../../../src/core/server/raft-server.js';
import type { World } from '../../../src/core/simulation/world.js';
import { termIn } from '../paper-rules.js';
import { receivedMessage } from '../received-message.js';

/** What can happen to a server, with the words that say so. Lower tiers matter more. */
export const CHANGES = {
  'changes its status': { tier: 1, words: /crashed|restarted|froze|thawed/ },
  'is elected': { tier: 1, words: /leads term|becomes the leader|won / },
  'steps down': { tier: 1, words: /steps? down|stepped down/ },
  commits: { tier: 2, words: /commits|committed/ },
  deletes: { tier: 3, words: /delete|replaces? (\w+ = |GET )/ },
  // The step that names a cycle tells its next election too.
  campaigns: {
    tier: 3,
    words: /starts? an election|cannot win while|keeps? (starting elections|deposing)/,
  },
  rejects: { tier: 4, words: /rejects? S|refuses? to vote for|would not vote|ignores S/ },
  stores: { tier: 5, words: /store|appends|installs|replaces? (\w+ = |GET )|starts its term with/ },
  votes: { tier: 5, words: /(?<!to |not |would )votes? for/ },
  'learns of a commit': { tier: 5, words: /learns? that .* committed|installs/ },
  concedes: { tier: 6, words: /gives? up (its|their) candidacy/ },
  'refuses a late candidate': { tier: 7, words: /refuses? to vote/ },
} as const;

export type ChangeName = keyof typeof CHANGES;

type Rejection = 'rejects' | 'refuses a late candidate';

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
  const happened: Record<Exclude<ChangeName, 'changes its status' | Rejection>, boolean> = {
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
function rejectionsBy({ node }: RaftServer, before: World, after: World): readonly Rejection[] {
  // If the sender no longer waits for the reply, the world does not keep it. The server's term and vote then show it.
  const message = receivedMessage(before, after);
  if (message?.leg === 'request' && message.to === node.id) {
    if (message.path === '/append_entries' && message.request.term < node.currentTerm)
      return ['rejects'];
    const { currentTerm, votedFor } = after.servers.find(({ id }) => id === node.id)!.node;
    if (message.path === '/request_vote' && message.request.term === currentTerm && !votedFor)
      return ['rejects'];
  }
  return after.exchanges.flatMap(({ id, path, from, to, request, reply }) => {
    const { success, voteGranted } = Object(reply?.body) as Record<string, unknown>;
    const isNew = before.exchanges.some((earlier) => earlier.id === id && earlier.reply === null);
    if (to !== node.id || !isNew || (success !== false && voteGranted !== false)) return [];
    const isLate =
      path === '/request_vote' &&
      (request.term < node.currentTerm ||
        (request.term === node.currentTerm && (node.votedFor ?? from) !== from));
    return isLate ? 'refuses a late candidate' : 'rejects';
  });
}

/** Lists what the servers did between consecutive worlds. It never reads an event's facts. */
export const changesIn = (worlds: readonly World[]): readonly StateChange[] =>
  worlds
    .slice(1)
    .flatMap((after, i) =>
      after.servers.flatMap((server, n) =>
        [
          ...changesOf(worlds[i]!.servers[n]!, server),
          ...rejectionsBy(worlds[i]!.servers[n]!, worlds[i]!, after),
        ].map((name) => ({ name, server: server.id, after })),
      ),
    );

export const isRejection = ({ name }: StateChange): boolean =>
  name === 'rejects' || name === 'refuses a late candidate';

export const isOutcome = ({ name }: StateChange): boolean => CHANGES[name].tier <= 3;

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
