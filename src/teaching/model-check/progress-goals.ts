/* What a client or an operator can expect of a cluster, and the attempts to get it. */
import { getKvValue } from '../../core/kv/machine.js';
import {
  formatConfiguration,
  type NodeId,
  type TargetMembers,
} from '../../core/raft/configuration.js';
import { configurationOf, lastLogTerm } from '../../core/raft/node.js';
import type { ClientRequest, RaftServer } from '../../core/server/raft-server.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../core/simulation/command.js';
import { findLeader, findServer, type World } from '../../core/simulation/world.js';

/** A goal as plain data. */
export type GoalSubject =
  | { readonly kind: 'no-write' | 'no-read' | 'no-membership-change' }
  | { readonly kind: 'no-apply' | 'no-transfer'; readonly server: NodeId };

export interface ProgressGoal {
  readonly subject: GoalSubject;
  /** False if a run, once shortened, lacks what the goal refers to. */
  readonly isDue?: (world: World) => boolean;
  /** Returns the command with which to try again, or null if only waiting helps. */
  readonly attempt: (world: World) => SimulationCommand | null;
  /** Must see every world of the run, because a client's answer is part of only one. */
  readonly isReached: (world: World) => boolean;
}

/** No other request of the search uses this key or this client. */
const KEY = 'z';
const CLIENT = 'C9';

const writeOf = (sequence: number): string => `SET ${KEY} = ${sequence}`;

const hasValue = ({ machine }: RaftServer, sequence: number): boolean =>
  getKvValue(machine, KEY) === `${sequence}`;

const hasCommitted = ({ node: { log, commitIndex } }: RaftServer, sequence: number): boolean =>
  log.has(commitIndex) && log.at(commitIndex).command === writeOf(sequence);

function requestGoal(kind: 'no-write' | 'no-read', request: ClientRequest): ProgressGoal {
  return {
    subject: { kind },
    attempt: () => ({ do: 'request', to: CURRENT_LEADER_ALIAS, ...request }),
    isReached: ({ event }) =>
      event.facts.some(
        (fact) =>
          fact.kind === 'client-answered' &&
          fact.command === request.command &&
          'result' in fact.answer,
      ),
  };
}

/** The client's write number `sequence` succeeds. */
export const writeGoal = ({ capabilities }: World, sequence: number): ProgressGoal =>
  requestGoal('no-write', {
    command: writeOf(sequence),
    ...(capabilities.includes('sessions') && { client: CLIENT, sequence }),
  });

/** A read that the leader must confirm succeeds. A lease would hide a confirmation that never comes. */
export const READ_GOAL: ProgressGoal = requestGoal('no-read', {
  command: `GET ${KEY}`,
  read: 'index',
});

/** While all links work, a server's state machine gets the value of a write that has succeeded. */
export const applyGoal = (server: NodeId, sequence: number): ProgressGoal => ({
  subject: { kind: 'no-apply', server },
  isDue: ({ servers, cuts }) =>
    cuts.length === 0 &&
    servers.some((one) => hasValue(one, sequence) || hasCommitted(one, sequence)),
  attempt(world) {
    // §5.4.2: a new leader needs an entry of its own term before it can tell what is committed.
    const leader = findLeader(world)?.node;
    const lacksOwnEntry = leader !== undefined && lastLogTerm(leader.log) !== leader.currentTerm;
    return lacksOwnEntry ? writeGoal(world, sequence).attempt(world) : null;
  },
  isReached: (world) => hasValue(findServer(world, server)!, sequence),
});

export const transferGoal = (server: NodeId): ProgressGoal => ({
  subject: { kind: 'no-transfer', server },
  attempt: () => ({ do: 'transfer', to: server }),
  isReached: (world) => findLeader(world)?.id === server,
});

/** A leader has committed these members, which must be sorted. */
export const membersGoal = (members: TargetMembers, catchUp = true): ProgressGoal => ({
  subject: { kind: 'no-membership-change' },
  attempt: () => ({ do: 'reconfigure', ...members, catchUp }),
  isReached(world) {
    const leader = findLeader(world)?.node;
    return (
      leader !== undefined &&
      formatConfiguration(configurationOf(leader, leader.commitIndex)) ===
        formatConfiguration({ ...members, voters: [members.voters] })
    );
  },
});
