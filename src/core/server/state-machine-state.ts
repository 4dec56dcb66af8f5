import { applyKvCommand, EMPTY_KV_STATE, type KvState } from '../kv/machine.js';
import { NO_OP_COMMAND } from '../raft/leader.js';
import type { Entry, Snapshot } from '../raft/log.js';
import type { Rules } from '../raft/rules.js';
import { PersistentMap } from '../util/persistent-map.js';

/** The sequence number and reply of a client's last executed command (D§6.3). */
export interface ClientSession {
  readonly sequence: number;
  readonly index: number;
  readonly term: number;
  readonly result: string | null;
}

/** Limit in characters for a client's name. A UUID fits. */
export const MAX_CLIENT_NAME_LENGTH = 40;

export type SessionsByClient = PersistentMap<ClientSession>;

/** Everything that applied entries produce. */
export interface ReplicatedState {
  readonly machine: KvState;
  readonly sessions: SessionsByClient;
}

/** A `ReplicatedState` as plain objects, for a snapshot's `data` and for JSON. */
export interface PlainReplicatedState {
  readonly machine: Readonly<Record<string, string>>;
  readonly sessions: Readonly<Record<string, ClientSession>>;
}

export const EMPTY_STATE_MACHINE_STATE: ReplicatedState = {
  machine: EMPTY_KV_STATE,
  sessions: PersistentMap.empty,
};

/** Maps each plain state to its `ReplicatedState`, so that taking or installing a snapshot does not copy all keys. */
const statesOfPlainStates = new WeakMap<object, ReplicatedState>();

/**
 * Converts a state to plain objects lazily. Each field is copied only when it is read, which a simulated run never
 * does.
 */
export function toPlainState({ machine, sessions }: ReplicatedState): PlainReplicatedState {
  const plain = {
    get machine() {
      return machine.toRecord();
    },
    get sessions() {
      return sessions.toRecord();
    },
  };
  statesOfPlainStates.set(plain, { machine, sessions });
  return plain;
}

export function fromPlainState(plain: {
  readonly [Field in keyof PlainReplicatedState]?: PlainReplicatedState[Field] | undefined;
}): ReplicatedState {
  const state = statesOfPlainStates.get(plain) ?? {
    machine: PersistentMap.of(plain.machine ?? {}),
    sessions: PersistentMap.of(plain.sessions ?? {}),
  };
  statesOfPlainStates.set(plain, state);
  return state;
}

/** The `data` of a snapshot that a recording mentions without its content. */
export const UNKNOWN_SNAPSHOT_DATA = toPlainState(EMPTY_STATE_MACHINE_STATE);

/** Returns whether a snapshot's data is missing. A recording can mention a snapshot without containing its data. */
export const isSnapshotContentUnknown = (snapshot: Snapshot | null): boolean =>
  snapshot !== null && (snapshot.data ?? UNKNOWN_SNAPSHOT_DATA) === UNKNOWN_SNAPSHOT_DATA;

export const stateInSnapshot = (snapshot: Snapshot | null): ReplicatedState =>
  fromPlainState(snapshot?.data ?? UNKNOWN_SNAPSHOT_DATA);

export const findClientSession = (
  sessions: SessionsByClient,
  client: string,
): ClientSession | null => sessions.get(client) ?? null;

export interface EntryExecutionResult extends ReplicatedState {
  readonly result: string | null;
  /** The session that shows the entry to be a retry; null if it was executed. */
  readonly skippedBy: ClientSession | null;
}

/** Thrown by a state machine that does not know the empty entry of a new leader. */
export class EmptyCommandError extends RangeError {
  readonly index: number;

  constructor(index: number) {
    super('empty command');
    this.index = index;
  }
}

/** Applies the entry at an index, unless its client's session shows that it is a retry. */
export function executeEntry(
  { machine: before, sessions }: ReplicatedState,
  { term, command, session }: Entry,
  index: number,
  rules: Rules,
  isLeader = false,
): EntryExecutionResult {
  if (command === NO_OP_COMMAND && !rules.appliesNoOp()) throw new EmptyCommandError(index);
  const lastSession = session && findClientSession(sessions, session.client);
  if (lastSession && rules.isDuplicate(session.sequence, lastSession.sequence, isLeader)) {
    return { machine: before, sessions, result: null, skippedBy: lastSession };
  }
  const { machine, result } = applyKvCommand(before, command);
  if (
    session === undefined ||
    !rules.recordsSession(session.sequence, lastSession?.sequence ?? 0, isLeader)
  ) {
    return { machine, sessions, result, skippedBy: null };
  }
  const newSession = { sequence: session.sequence, index, term, result };
  return {
    machine,
    sessions: sessions.set(session.client, newSession),
    result,
    skippedBy: null,
  };
}
