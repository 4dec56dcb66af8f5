import type { Configuration } from '../../core/raft/configuration.js';
import {
  draftOf,
  emptyNode,
  isAsking,
  roleOf,
  type Indexes,
  type Leadership,
  type NodeId,
  type RaftNode,
  type Timer,
} from '../../core/raft/node.js';
import { figure2 } from '../../core/raft/rules.js';
import { Log } from '../../core/raft/log.js';
import { step as take } from '../../core/raft/step.js';
import type { Detail, State, Step } from '../traces/trace.js';
import type { RaftReply } from '../../core/raft/messages.js';

/** The known state of a server after one of its lines. */
export interface Known {
  /** As recorded, with missing values as in correct Raft. */
  readonly node: RaftNode;
  /** The state in the line itself. */
  readonly state: State;
  readonly step: Step;
  /** The highest index that it may commit, whether or not it has done so. */
  readonly committable: number;
  /**
   * The term in which an already running server was first seen, or seen again after a gap: the votes and copies it had
   * counted before are unknown. Null if it has been seen from its start.
   */
  readonly joinedIn: number | null;
  /** The latest vote that arrived after its term had ended; null if there is none in this term. */
  readonly lateVote: LateVote | null;
}

interface LateVote {
  readonly voter: NodeId;
  readonly term: number;
}

/** An expired timer. Its time does not matter, because only resets are compared. */
export const TIMER: Timer = { deadline: -Infinity, duration: 0 };

const NOTHING: Indexes = {};

/** The initial state of a new leader. Created by a cluster of one node, which elects itself. */
const FRESH = take(
  { ...emptyNode('', []), electionTimer: TIMER },
  { kind: 'deadline' },
  { now: 0, electionTimeout: 1, heartbeatInterval: 1 },
  figure2,
).node.leadership as Leadership;

/** The known state after a server's first line since it started. */
export function firstKnown(step: Step, peers: readonly NodeId[]): Known {
  const node = recorded(emptyNode(step.node, peers), step.state);
  const { event, state } = step;
  // An election starts a new term.
  const joinedIn = event === 'start' ? null : node.currentTerm - (event === 'timeout' ? 1 : 0);
  return { node, state, step, joinedIn, committable: node.commitIndex, lateVote: null };
}

const TOLD = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex'] as const;

/**
 * True if all core fields that the trace records are known for a server. If it was seen from its start, missing fields
 * have the paper's initial values.
 */
export const isTold = ({ joinedIn, state }: Known, tells: ReadonlySet<Detail>): boolean =>
  joinedIn === null || TOLD.every((field) => state[field] !== undefined || !tells.has(field));

export const isYes = (reply: RaftReply) =>
  'success' in reply ? reply.success : 'voteGranted' in reply && reply.voteGranted;

/** The latest vote that arrived too late for a server with this term. */
export function lateVoteBy({ node, lateVote }: Known, step: Step, term: number): LateVote | null {
  const { event, peer, request, reply } = step;
  if (event === 'reply' && request?.path === '/request_vote' && reply !== null && peer !== null) {
    const asked = request.body.term;
    if (isYes(reply) && asked < term) return { voter: peer, term: asked };
  }
  return node.currentTerm === term ? lateVote : null;
}

/** A node with the recorded values in place of the expected ones. `fallbackLog` is used if the trace has no log. */
export function recorded(should: RaftNode, state: State, untold = Log.empty): RaftNode {
  const node = draftOf(should);
  node.currentTerm = state.currentTerm ?? should.currentTerm;
  node.votedFor = state.votedFor === undefined ? should.votedFor : state.votedFor;
  node.log = state.log ?? untold;
  node.firstConfiguration = configurationIn(state, node);
  // A snapshot contains only committed entries, even if commitIndex starts at 0 again.
  node.commitIndex = Math.max(state.commitIndex ?? should.commitIndex, node.log.start);
  node.lastApplied = node.commitIndex;
  const isSameTerm = node.currentTerm === should.currentTerm;
  const role = state.role ?? roleOf(should);
  const { id } = node;
  const asks = state.role === undefined ? isAsking(should) : state.isPreCandidate === true;
  const term = node.currentTerm + (asks ? 1 : 0);
  node.candidacy =
    role === 'candidate' || asks
      ? ((isSameTerm && should.candidacy?.term === term ? should.candidacy : null) ?? {
          term,
          granted: [id],
          refused: [],
          retryTimer: TIMER,
        })
      : null;
  node.leadership =
    role === 'leader'
      ? {
          ...FRESH,
          nextIndex: state.nextIndex ?? NOTHING,
          matchIndex: furthest(
            isSameTerm ? should.leadership?.matchIndex : undefined,
            state.matchIndex,
          ),
          heartbeatTimer: TIMER,
        }
      : null;
  node.electionTimer = role === 'leader' ? null : TIMER;
  return node;
}

const NOBODY: readonly NodeId[] = [];

/**
 * The recorded members apply unless the log has configuration entries. Returns the same object if they are unchanged.
 */
function configurationIn(
  { voters, learners = NOBODY }: State,
  { log, firstConfiguration: known }: RaftNode,
): Configuration | null {
  if (voters === undefined || log.configured !== null) return known;
  return known?.voters === voters && known.learners === learners ? known : { voters, learners };
}

/** A leader ignores replies from servers for which it has no indexes, but many files just don't record those. */
export function awaiting(node: RaftNode, { event, peer }: Step): RaftNode {
  const { leadership } = node;
  if (event !== 'reply' || peer === null || leadership === null) return node;
  if (peer in leadership.nextIndex && peer in leadership.matchIndex) return node;
  const leader = draftOf(node);
  leader.leadership = {
    ...leadership,
    nextIndex: { [peer]: 1, ...leadership.nextIndex },
    matchIndex: { [peer]: 0, ...leadership.matchIndex },
  };
  return leader;
}

/** The entries that a follower is known to have, from its replies or the leader's own state. */
function furthest(proven: Indexes = NOTHING, told: Indexes = NOTHING): Indexes {
  if (told === NOTHING) return proven;
  if (proven === NOTHING) return told;
  const all: Record<NodeId, number> = { ...told };
  for (const [id, index] of Object.entries(proven)) all[id] = Math.max(index, all[id] ?? 0);
  return all;
}
