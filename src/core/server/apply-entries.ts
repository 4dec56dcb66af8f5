import type { RaftFact } from '../raft/facts.js';
import type { ClientIdAndSequence } from '../raft/log.js';
import type { Entry } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';
import { needsOwnReplay } from './replay-rules.js';
import { stateMachineStateAt } from './state-machine-at-index.js';
import {
  executeEntry,
  findClientSession,
  type EntryExecutionResult,
} from './state-machine-state.js';
import type {
  ReplyToWaitingClient,
  ServerStepResult,
  RaftServer,
  WaitingClient,
} from './raft-server.js';

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };
export type ServerStepDraft = Mutable<Omit<ServerStepResult, 'server'>> & {
  readonly server: Mutable<RaftServer>;
};

/** A restarted server applies this many of its last entries one by one, if it can take the rest from a checkpoint. */
const REAPPLIED_ENTRIES = 8;

/** Applies the newly committed entries, and replies to the clients that waited for them. */
export function applyCommittedEntries(
  result: ServerStepDraft,
  oldLastApplied: number,
  rules: Rules,
): void {
  const { server } = result;
  const { log, lastApplied, leadership } = server.node;
  const { waiting } = server;
  const answers: ReplyToWaitingClient[] = [];
  const facts: RaftFact[] = [];
  let index = oldLastApplied;
  const replaysLongLog = oldLastApplied === 0 && lastApplied > REAPPLIED_ENTRIES;
  if (replaysLongLog && lastApplied <= log.length && !needsOwnReplay(rules, log)) {
    index = waiting.reduce(
      (lowest, client) => Math.min(lowest, client.index - 1),
      lastApplied - REAPPLIED_ENTRIES,
    );
    Object.assign(server, stateMachineStateAt(log, index));
  }
  while (++index <= lastApplied) {
    const entry = log.at(index);
    const executed = executeEntry(server, entry, index, rules, leadership !== null);
    const fact = entry.session && findSessionFact(server, entry.session, index, executed);
    if (fact) facts.push(fact);
    server.machine = executed.machine;
    server.sessions = executed.sessions;
    for (const client of waiting) {
      if (client.index === index) answers.push(replyForClient(client, entry, executed));
    }
  }
  if (facts.length > 0) result.facts = [...result.facts, ...facts];
  if (answers.length === 0) return;
  result.answers = answers;
  server.waiting = waiting.filter(({ index }) => index > lastApplied);
}

function replyForClient(
  { call, index, term }: WaitingClient,
  entry: Entry,
  { result, skippedBy }: EntryExecutionResult,
): ReplyToWaitingClient {
  // The client's entry was overwritten by an entry from another term.
  if (term !== entry.term) return { call, status: 503, body: { error: 'overwritten' } };
  if (skippedBy === null) return { call, status: 200, body: { index, term, result } };
  const { sequence, ...firstReply } = skippedBy;
  return sequence === entry.session?.sequence
    ? { call, status: 200, body: firstReply }
    : { call, status: 503, body: { error: 'old-sequence' } };
}

function findSessionFact(
  server: RaftServer,
  session: ClientIdAndSequence,
  index: number,
  { sessions, skippedBy }: EntryExecutionResult,
): RaftFact | null {
  const common = { rule: 'sessions', node: server.id, ...session, index } as const;
  if (skippedBy !== null) {
    const first = skippedBy.sequence === session.sequence ? skippedBy.index : null;
    const { command } = server.node.log.at(index);
    return { kind: 'duplicate-skipped', ...common, command, first };
  }
  const isNewClient =
    sessions !== server.sessions && findClientSession(server.sessions, session.client) === null;
  return isNewClient ? { kind: 'client-registered', ...common } : null;
}
