import type { LoggedAct } from '../../core/simulation/logged-fact.js';
import type { VoterSets } from '../../core/raft/configuration.js';
import type { RaftReply, RaftRequest } from '../../core/raft/messages.js';
import type { Entry, LogIndexByNode, Log, NodeId, Role } from '../../core/raft/node.js';

/**
 * Kinds of lines. `timeout`: the server became a candidate; `request`: it answered a request; `reply`: it handled a
 * reply; `snapshot`: it replaced entries with a snapshot; `other`: its state changed by itself.
 */
export const TRACE_EVENT_NAMES = [
  'start',
  'timeout',
  'send',
  'request',
  'reply',
  'command',
  'snapshot',
  'other',
  'stop',
] as const;

export type TraceEventName = (typeof TRACE_EVENT_NAMES)[number];

export type TraceRpcRequest = RaftRequest;
export type TraceRpcReply = RaftReply;
export type { VoterSets };

/** A server's known state, with the names of Figure 2. Undefined values are unknown. */
export interface TraceNodeState {
  readonly role: Role | undefined;
  /** True for a follower during a pre-vote (D§9.6). */
  readonly isPreCandidate?: boolean;
  readonly currentTerm: number | undefined;
  readonly votedFor: NodeId | null | undefined;
  /** Voting members. During a membership change there are two groups, and every decision needs a majority of each. */
  readonly voters: VoterSets | undefined;
  readonly learners?: readonly NodeId[] | undefined;
  readonly log: Log | undefined;
  /** The last index whose entry is known to exist but has unknown content, or 0 if all entries are known. */
  readonly unknownUpTo: number;
  /**
   * Set when a trace line listed the entries after this index again without changing them. The server may have taken a
   * snapshot that ends at this index.
   */
  readonly repeatedAfter?: number;
  readonly commitIndex: number | undefined;
  readonly lastApplied: number | undefined;
  readonly nextIndex: LogIndexByNode | undefined;
  readonly matchIndex: LogIndexByNode | undefined;
  /** When the election timer expires, in ms on the same clock as `TraceStep.at`. */
  readonly deadline: number | undefined;
}

/** The state of a server that has just started: nothing is known. */
export const UNKNOWN_TRACE_NODE_STATE: TraceNodeState = {
  role: undefined,
  currentTerm: undefined,
  votedFor: undefined,
  voters: undefined,
  log: undefined,
  unknownUpTo: 0,
  commitIndex: undefined,
  lastApplied: undefined,
  nextIndex: undefined,
  matchIndex: undefined,
  deadline: undefined,
};

export const UNKNOWN_LOG_ENTRY: Entry = { term: -1, command: '' };

export const isEntryUnknown = ({ unknownUpTo }: TraceNodeState, index: number): boolean =>
  unknownUpTo > 0 && index <= unknownUpTo;

/** The last index whose entry a server no longer has, or the trace does not contain. */
export const lastUnavailableIndex = ({ log, unknownUpTo }: TraceNodeState): number =>
  Math.max(log?.start ?? 0, unknownUpTo);

/** The last index whose entry a leader may be unable to send. */
export const lastUnsendableIndex = (state: TraceNodeState): number =>
  Math.max(lastUnavailableIndex(state), state.repeatedAfter ?? 0);

/** The number of a file and of a line in it, both counted from 1. */
export interface TraceFileLocation {
  readonly file: number;
  readonly line: number;
  /** The object's position in its line, counted from 1, if there are several. */
  readonly item?: number;
}

/** A line about Raft in a log file that could not be used. */
export interface UnusedLine extends TraceFileLocation {
  /** True if its message is known, but the server that wrote it is not. */
  readonly lacksAuthor?: true;
  /** True if it may say that a server has become leader. */
  readonly mayShowLeader: boolean;
}

/** A line of the trace's own format that cannot be read. */
export interface UnreadLine extends TraceFileLocation {
  /** True for a last record that was cut off. Any other unread line is damage. */
  readonly isTorn: boolean;
}

/** A line that a server wrote after it had stopped or been replaced. */
export interface SkippedLine extends TraceFileLocation {
  readonly node: NodeId;
  /**
   * Set if the server goes on to lead or commit. After its `stop`, it may not have `stopped` at all. Without one, that
   * `life` may belong to another cluster.
   */
  readonly doubt: 'stopped' | 'life' | null;
}

/** One line of a file: a server's action, and its state afterwards. */
export interface TraceStep {
  readonly place: TraceFileLocation;
  /** The step's time in ms, or its line number if the file has no times. */
  readonly at: number;
  readonly node: NodeId;
  /** Identifies the server's life, from one start to the next, among all lives in the files. */
  readonly incarnation: string;
  /** True if the line names its life itself, with `boot`. */
  readonly hasBoot?: true;
  /** True for a life's last step if it never stopped, and went on to lead or to handle requests beside the server's next life. */
  readonly keepsRunning?: true;
  /**
   * True if the file has an unreadable line or leaves out steps since this server's previous step, so one of the
   * server's steps may be missing.
   */
  readonly isAfterGap: boolean;
  readonly event: TraceEventName;
  /** The other server in the RPC. In an `other` step, this is a server that is no longer reachable. */
  readonly peer: NodeId | null;
  /** The RPC request that the step concerns, or null if it is unknown or of an unsupported kind. */
  readonly request: TraceRpcRequest | null;
  /** The reply to the request; null if unknown. */
  readonly reply: TraceRpcReply | null;
  readonly command: string | null;
  /** True if the line was written during a panic, so that the step is incomplete. */
  readonly hasPanicked?: true;
  /** True for a `start` whose boot ID has occurred before, as it does when several runs are joined in one file. */
  readonly repeatsBoot?: true;
  /** The `cluster` value with which the server's life began. */
  readonly cluster?: string;
  /** True if the file counts entries from 0. All indexes here are then one higher than in the file. */
  readonly countsFromZero?: true;
  /** Set for a line of a real server's log file, before which any number of lines may be missing. */
  readonly logged?: LoggedAct;
  /** The vote that the server already had in this term, if a line about a granted vote gives it. */
  readonly earlierVote?: NodeId;
  readonly state: TraceNodeState;
}

/** The prevLogIndex of a received request, if the server's log ends before it; otherwise null. */
export function prevLogIndexIfPastLogEnd({
  event,
  request,
  state: { log },
}: TraceStep): number | null {
  if (event !== 'request' || request?.path !== '/append_entries' || log === undefined) return null;
  return request.body.prevLogIndex > log.length ? request.body.prevLogIndex : null;
}

export const isHeartbeatSend = ({ event, request }: TraceStep): boolean =>
  event === 'send' && request?.path === '/append_entries' && request.body.entries.length === 0;

/** True if a reply has only Go's zero values. */
export const isZeroValueReply = (reply: TraceRpcReply): boolean =>
  reply.term === 0 &&
  !('success' in reply ? reply.success : 'voteGranted' in reply && reply.voteGranted);

/** The steps that one program wrote into one file. */
export interface ParsedOutput {
  readonly source: TraceFormatName;
  /** The names in the file's path, without the last. */
  readonly folder: readonly string[];
  readonly recordedFields: ReadonlySet<TraceFieldName>;
  readonly steps: readonly TraceStep[];
}

export const writersOf = ({ steps }: ParsedOutput): ReadonlySet<NodeId> =>
  new Set(steps.map(({ node }) => node));

/** A cluster from its beginning to its end. The file of a test run can contain several. */
export interface SingleClusterTrace {
  /** All servers that act or are mentioned. */
  readonly servers: readonly NodeId[];
  readonly steps: readonly TraceStep[];
  readonly sources: readonly TraceFormatName[];
  /** The fields that occur at least once in its files. All others were not recorded. */
  readonly recordedFields: ReadonlySet<TraceFieldName>;
}

/** The two readings of a trace that does not show whether its servers lose their state, or a new cluster begins. */
export interface ClusterQuestion {
  /** The places at which a new cluster may begin. */
  readonly places: readonly TraceFileLocation[];
  readonly ifLost: readonly SingleClusterTrace[];
  /** The same step objects, in more clusters. */
  readonly ifSplit: readonly SingleClusterTrace[];
  /** The user's answer, if there is one. */
  readonly split?: boolean;
}

/**
 * Names something that a trace can record: a kind of line, a state field or a message field. Two names are flags
 * instead. `estimates` means that the system was observed from outside, and `replyWithoutTerm` means that some replies
 * have no term.
 */
export type TraceFieldName =
  | TraceEventName
  | Exclude<keyof TraceNodeState, 'unknownUpTo'>
  | OptionalMessageField
  | 'lastIncludedIndex'
  | 'time'
  | 'replyWithoutTerm'
  | 'estimates';

/** Message fields that some programs omit. */
type OptionalMessageField =
  | 'lastLogIndex'
  | 'lastLogTerm'
  | 'prevLogIndex'
  | 'prevLogTerm'
  | 'leaderCommit'
  | 'res';

export type TraceFormatName =
  | 'own'
  | 'events'
  | 'etcd'
  | 'etcd-server'
  | 'ccf'
  | 'hashicorp'
  | 'course';

/** The content of the opened files, which belong to one run. */
export interface Trace {
  readonly sources: readonly TraceFormatName[];
  readonly recordings: readonly SingleClusterTrace[];
  readonly question: ClusterQuestion | null;
  /** The number of lines with content. */
  readonly lines: number;
  /** The fields that occur at least once. All others were not recorded. */
  readonly recordedFields: ReadonlySet<TraceFieldName>;
  readonly unread: readonly UnreadLine[];
  readonly unused: readonly UnusedLine[];
  /** These count in `lines`, but are not checked. */
  readonly skipped: readonly SkippedLine[];
}

/** True if the steps come from the log files of real servers. */
export const isServerLog = (steps: readonly TraceStep[]): boolean => steps[0]?.logged !== undefined;

/** The same as `namesInSteps`, sorted by name. */
export const serverIdsInSteps = (steps: readonly TraceStep[]): readonly NodeId[] =>
  [...namesInSteps(steps)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** All servers that act or are mentioned. */
export function namesInSteps(steps: readonly TraceStep[]): ReadonlySet<NodeId> {
  const names = new Set<NodeId>();
  for (const { node, peer, event, state, logged } of steps) {
    names.add(node);
    if (logged && state.votedFor) names.add(state.votedFor);
    for (const voter of state.voters?.flat() ?? []) names.add(voter);
    for (const learner of state.learners ?? []) names.add(learner);
    // Leave out the sender of a command, because it may be a client.
    if (peer !== null && event !== 'command') names.add(peer);
  }
  return names;
}

const LOG_FILE_FORMATS: readonly TraceFormatName[] = ['etcd-server', 'hashicorp', 'course'];

/** True if the steps come from text that was written for people, and not from a recorder. */
export const isLogFile = ({ sources }: Pick<SingleClusterTrace, 'sources'>): boolean =>
  sources.every((source) => LOG_FILE_FORMATS.includes(source));

/** True if the servers wrote down their own messages and state, in one of Raftarium's formats. */
export const hasExactMessages = ({ sources, recordedFields }: SingleClusterTrace): boolean =>
  !recordedFields.has('estimates') &&
  sources.every((source) => source === 'own' || source === 'events');
