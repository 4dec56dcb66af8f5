import type { NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import type { Episode } from './episode-types.js';

/** A step of the greeting: an election, one write, a crash of the leader, and its outcome. */
export type GreetingStep =
  /** `node` is the server that times out first, and wins. */
  | { readonly kind: 'election'; readonly node: NodeId }
  | {
      readonly kind: 'write' | 'copied' | 'question';
      readonly command: string;
      readonly leader: NodeId;
    }
  /** `command` is null if the leader crashed before the write arrived. */
  | { readonly kind: 'crash'; readonly command: string | null; readonly crashed: NodeId }
  | {
      readonly kind: 'answer';
      readonly command: string | null;
      readonly crashed: NodeId;
      readonly leader: NodeId;
      /**
       * The action to suggest to the user next. It is `send` if the new leader's commitIndex is 0, because only another
       * write can then show that the cluster works.
       */
      readonly next: 'restart' | 'send';
    };

const deadlineOf = ({ node }: RaftServer) => node.electionTimer?.deadline ?? Infinity;

/**
 * Returns the current step of the greeting. It assumes that the only fault is a crash of the leader.
 */
export function greetingStepOf(episode: Episode, world: World): GreetingStep {
  const { servers } = world;
  const leader = findLeader(world);
  const down = servers.find(({ status }) => status === 'down');
  const command = (down ?? leader)?.node.log.last()?.command ?? null;
  if (down !== undefined) {
    const crash = { command, crashed: down.id };
    if (leader === null || episode.phase === 'open') return { kind: 'crash', ...crash };
    const next = leader.node.commitIndex > 0 ? 'restart' : 'send';
    return { kind: 'answer', ...crash, leader: leader.id, next };
  }
  if (command !== null && leader !== null) {
    const isKnownToAll = servers.every(({ node }) => node.commitIndex > 0);
    if (isKnownToAll) return { kind: 'question', command, leader: leader.id };
    const isStoredByAll = servers.every(({ node }) => node.log.length > 0);
    return { kind: isStoredByAll ? 'copied' : 'write', command, leader: leader.id };
  }
  const first =
    leader ??
    servers.find(({ node }) => node.candidacy !== null) ??
    servers.toSorted((a, b) => deadlineOf(a) - deadlineOf(b))[0];
  return { kind: 'election', node: first?.id ?? '' };
}
