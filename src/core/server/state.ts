import { applyCommand, emptyMachine, type Machine } from '../kv/machine.js';
import { NO_OP } from '../raft/leader.js';
import type { Entry, Snapshot } from '../raft/log.js';
import type { Rules } from '../raft/rules.js';

/** D§6.3: the number of a client's last executed command, and its reply. */
export interface Session {
  readonly sequence: number;
  readonly index: number;
  readonly term: number;
  readonly result: string | null;
}

/** Limit in characters for a client's name. A UUID fits. */
export const MAX_CLIENT_LENGTH = 40;

export type Sessions = Readonly<Record<string, Session>>;

/** Everything that applied entries produce, and so the `data` of a snapshot. */
export interface State {
  readonly machine: Machine;
  readonly sessions: Sessions;
}

export const emptyState: State = { machine: emptyMachine, sessions: {} };

export const stateOf = (snapshot: Snapshot | null): State =>
  snapshot === null ? emptyState : (snapshot.data as State);

/** Clients choose their names, so `constructor` can be one. */
export const sessionOf = (sessions: Sessions, client: string): Session | null =>
  Object.hasOwn(sessions, client) ? (sessions[client] ?? null) : null;

export interface Executed extends State {
  readonly result: string | null;
  /** The session that shows the entry to be a retry; null if it was executed. */
  readonly skippedBy: Session | null;
}

/** Applies the entry at an index, unless its client's session shows that it is a retry. */
export function execute(
  { machine: before, sessions }: State,
  { term, command, session }: Entry,
  index: number,
  rules: Rules,
  isLeader = false,
): Executed {
  if (command === NO_OP && !rules.appliesNoOp()) throw new RangeError('empty command');
  const last = session && sessionOf(sessions, session.client);
  if (last && rules.isDuplicate(session.sequence, last.sequence)) {
    return { machine: before, sessions, result: null, skippedBy: last };
  }
  const { machine, result } = applyCommand(before, command);
  if (session === undefined || !rules.recordsSession(isLeader)) {
    return { machine, sessions, result, skippedBy: null };
  }
  const latest = { sequence: session.sequence, index, term, result };
  return { machine, sessions: { ...sessions, [session.client]: latest }, result, skippedBy: null };
}
