import { applyKvCommand, EMPTY_KV_STATE, type KvState } from '../kv/machine.js';
import { NO_OP_COMMAND } from '../raft/leader.js';
import type { Entry, Snapshot } from '../raft/log.js';
import type { Rules } from '../raft/rules.js';

/** D§6.3: the number of a client's last executed command, and its reply. */
export interface ClientSession {
  readonly sequence: number;
  readonly index: number;
  readonly term: number;
  readonly result: string | null;
}

/** Limit in characters for a client's name. A UUID fits. */
export const MAX_CLIENT_NAME_LENGTH = 40;

export type SessionsByClient = Readonly<Record<string, ClientSession>>;

/** Everything that applied entries produce, and so the `data` of a snapshot. */
export interface ReplicatedState {
  readonly machine: KvState;
  readonly sessions: SessionsByClient;
}

export const EMPTY_STATE_MACHINE_STATE: ReplicatedState = { machine: EMPTY_KV_STATE, sessions: {} };

export const stateInSnapshot = (snapshot: Snapshot | null): ReplicatedState =>
  snapshot === null ? EMPTY_STATE_MACHINE_STATE : (snapshot.data as ReplicatedState);

/** Clients choose their names, so `constructor` can be one. */
export const findClientSession = (
  sessions: SessionsByClient,
  client: string,
): ClientSession | null => (Object.hasOwn(sessions, client) ? (sessions[client] ?? null) : null);

export interface EntryExecutionResult extends ReplicatedState {
  readonly result: string | null;
  /** The session that shows the entry to be a retry; null if it was executed. */
  readonly skippedBy: ClientSession | null;
}

/** Applies the entry at an index, unless its client's session shows that it is a retry. */
export function executeEntry(
  { machine: before, sessions }: ReplicatedState,
  { term, command, session }: Entry,
  index: number,
  rules: Rules,
  isLeader = false,
): EntryExecutionResult {
  if (command === NO_OP_COMMAND && !rules.appliesNoOp()) throw new RangeError('empty command');
  const lastSession = session && findClientSession(sessions, session.client);
  if (lastSession && rules.isDuplicate(session.sequence, lastSession.sequence)) {
    return { machine: before, sessions, result: null, skippedBy: lastSession };
  }
  const { machine, result } = applyKvCommand(before, command);
  if (session === undefined || !rules.recordsSession(isLeader)) {
    return { machine, sessions, result, skippedBy: null };
  }
  const newSession = { sequence: session.sequence, index, term, result };
  return {
    machine,
    sessions: { ...sessions, [session.client]: newSession },
    result,
    skippedBy: null,
  };
}
