import type { Configuration } from '../raft/configuration.js';
import type { RaftFact } from '../raft/facts.js';
import { Log, type ClientIdAndSequence, type Snapshot } from '../raft/log.js';
import type {
  StepClockAndTimeouts,
  RaftInput,
  RaftReply,
  OutgoingRequest,
} from '../raft/messages.js';
import {
  mutableCopyOfNode,
  resetToEmptyNode,
  createEmptyNode,
  keepPersistentState,
  roleOf,
  type Entry,
  type NodeId,
  type PersistentState,
  type RaftNode,
  type Role,
} from '../raft/node.js';
import { canLead } from '../raft/quorum.js';
import type { Rules } from '../raft/rules.js';
import type { ReadMode } from './read-modes.js';
import {
  EMPTY_STATE_MACHINE_STATE,
  stateInSnapshot,
  type ReplicatedState,
} from './state-machine-state.js';

/**
 * A client call that waits until the entry at `index` is applied. `call` is an id chosen by the caller of `stepServer`.
 */
export interface WaitingClient {
  readonly call: number;
  readonly index: number;
  readonly term: number;
}

/** One process: a Raft node, its state machine, and clients that wait for a reply. */
export interface RaftServer extends ReplicatedState {
  readonly id: NodeId;
  /**
   * The process's status. A paused process keeps its state and does nothing, as after SIGSTOP. An unreachable real
   * process may be up or down, and is shown as last seen.
   */
  readonly status: 'up' | 'paused' | 'down' | 'unreachable';
  readonly node: RaftNode;
  readonly waiting: readonly WaitingClient[];
  /** The message of the error that crashed the process; null if there was none. */
  readonly panic: string | null;
  /** Set if the server is known only from log files. The values of the listed fields are then meaningless. */
  readonly unrecorded?: readonly ('role' | 'currentTerm' | 'votedFor')[];
}

/** A process's role, which it keeps while it is paused, or the reason why it has none. */
export type RoleOrStatus = Role | 'down' | 'unreachable';

export function roleOrStatusOf({ status, node }: RaftServer): RoleOrStatus {
  return status === 'up' || status === 'paused' ? roleOf(node) : status;
}

/** True if the process is up or paused. */
export function isServerRunning({ status }: RaftServer): boolean {
  return status === 'up' || status === 'paused';
}

/** True if the process is up, or is a real process that the page cannot reach but its peers may. */
export function mayBeUp(server: RaftServer | undefined): boolean {
  return server?.status === 'up' || server?.status === 'unreachable';
}

export function wasNeverReached({ status, node }: RaftServer): boolean {
  return status === 'unreachable' && node.currentTerm === 0;
}

export const isFieldKnown = (server: RaftServer, field: 'currentTerm' | 'votedFor'): boolean =>
  !wasNeverReached(server) && !server.unrecorded?.includes(field);

/** Body of a reply to `POST /request`: 200 with the result, or 503 with the reason. */
export type ClientReply =
  | { readonly index: number; readonly term: number; readonly result: string | null }
  | { readonly error: ClientError; readonly leader?: NodeId };

export type ClientError =
  | 'no-leader'
  | 'not-leader'
  | 'overwritten'
  | 'unreachable'
  /** The leader is handing over to another node. */
  | 'transferring'
  /** The node cannot tell if the command is committed: it has stepped down, or a snapshot replaced the entry. */
  | 'outcome-unknown'
  /** A real server has rejected the command for a reason of its own, with 409. */
  | 'rejected'
  /** The client has since used a higher sequence number, so the command is skipped and its reply is unknown. */
  | 'old-sequence';

export interface ReplyToWaitingClient {
  readonly call: number;
  readonly status: 200 | 503;
  readonly body: ClientReply;
}

/** Body of `POST /request`. `client` and `sequence` come together, and take effect only with sessions. */
export interface ClientRequest extends Partial<ClientIdAndSequence> {
  readonly command: string;
  /** How to serve a GET. Defaults to the fastest mode that the cluster supports. */
  readonly read?: ReadMode;
}

/** A client's command to be forwarded to the leader. */
export interface ForwardedCommand extends ClientRequest {
  readonly call: number;
  readonly to: NodeId;
}

/** The result of the node's step, with the replies to clients and any command to forward. */
export interface ServerStepResult {
  readonly server: RaftServer;
  readonly sends: readonly OutgoingRequest[];
  readonly reply: RaftReply | null;
  readonly answers: readonly ReplyToWaitingClient[];
  readonly forward: ForwardedCommand | null;
  readonly facts: readonly RaftFact[];
}

/** An input to a server. `forwarded` is true for a command from another node, which must not be forwarded again. */
export type ServerInput =
  | Exclude<RaftInput, { kind: 'command' | 'compact' }>
  | (ClientRequest & {
      readonly kind: 'command';
      readonly call: number;
      readonly forwarded: boolean;
    })
  /** Takes a snapshot up to an index. Default: lastApplied. */
  | { readonly kind: 'compact'; readonly index?: number };

/** The part of a node that is on disk (Figure 2, "Persistent state"). */
export type DiskContents = Omit<PersistentState, 'log'> & {
  /** The entries after the snapshot. */
  readonly log: readonly Entry[];
  readonly snapshot?: Snapshot;
};

/** Creates a server that has not started yet, optionally with data on its disk. */
export function createRaftServer(
  id: NodeId,
  peers: readonly NodeId[],
  disk?: DiskContents,
  firstConfiguration?: Configuration | null,
): RaftServer {
  const empty = createEmptyNode(id, peers, firstConfiguration);
  if (disk === undefined) return stoppedServer(empty);
  return stoppedServer(
    keepPersistentState({ ...empty, ...disk, log: Log.of(disk.log, disk.snapshot) }),
  );
}

function stoppedServer(node: RaftNode, panic: string | null = null): RaftServer {
  const { machine, sessions } = EMPTY_STATE_MACHINE_STATE;
  return { id: node.id, status: 'down', node, machine, sessions, waiting: [], panic };
}

/** Ends the process and loses everything that was only in memory. */
export function crashServer(
  server: RaftServer,
  rules: Rules,
  panic: string | null = null,
): RaftServer {
  return stoppedServer(rules.stateAfterCrash(server.node), panic);
}

/** Removes a crashed server's newest log entries, to simulate writes that had not reached the disk. */
export function dropNewestEntries(server: RaftServer, entries: number): RaftServer {
  const { node } = server;
  return { ...server, node: { ...node, log: node.log.truncate(node.log.length - entries) } };
}

/** A lost part of a node's disk: a whole field, or a number of its newest log entries. */
export type DiskLoss = keyof PersistentState | { readonly newest: number };

export function findDiskLosses(before: RaftNode, after: RaftNode): readonly DiskLoss[] {
  const losses: DiskLoss[] = [];
  if (after.currentTerm < before.currentTerm) losses.push('currentTerm');
  if (after.votedFor !== before.votedFor) losses.push('votedFor');
  const newest = before.log.length - after.log.length;
  if (newest > 0) losses.push(after.log.length === 0 ? 'log' : { newest });
  return losses;
}

/** Ends the process and deletes its disk. Raft is not safe against this fault. */
export function wipeServer(server: RaftServer): RaftServer {
  return stoppedServer(resetToEmptyNode(server.node));
}

export function withServerStatus(server: RaftServer, status: 'up' | 'paused'): RaftServer {
  return { ...server, status };
}

/** Starts the process from its disk, with a new election timer. */
export function startRaftServer(
  server: RaftServer,
  time: StepClockAndTimeouts,
  rules: Rules,
): RaftServer {
  const duration = rules.electionTimeout(time.electionTimeout, time.heartbeatInterval);
  const { id, waiting } = server;
  const node = mutableCopyOfNode(server.node);
  const { snapshot } = node.log;
  const { machine, sessions } =
    snapshot !== null && rules.restoresState() ? stateInSnapshot(snapshot) : server;
  if (snapshot !== null) node.commitIndex = node.lastApplied = snapshot.lastIncludedIndex;
  if (canLead(node, rules)) node.electionTimer = { deadline: time.now + duration, duration };
  if (rules.assumesLeaderAfterRestart() && node.currentTerm > 0) node.leaderHeardAt = time.now;
  return { id, status: 'up', node, machine, sessions, waiting, panic: null };
}

/** Removes a client that stopped waiting. Its command stays in the log and may still be applied. */
export function removeWaitingClient(server: RaftServer, call: number): RaftServer {
  const isOther = (client: { readonly call: number }) => client.call !== call;
  const node = mutableCopyOfNode(server.node);
  if (node.leadership?.beyond != null) {
    const { beyond } = node.leadership;
    node.leadership = {
      ...node.leadership,
      beyond: { ...beyond, reads: beyond.reads.filter(isOther) },
    };
  }
  return { ...server, node, waiting: server.waiting.filter(isOther) };
}
