import type { Numbered } from '../raft/log.js';
import type { Entry } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';
import { stateAt } from './checkpoints.js';
import { execute, sessionOf, type Executed } from './state.js';
import type { Answer, Served, Server, Waiting } from './server.js';

type Made<T> = { -readonly [Field in keyof T]: T[Field] };
export type ServedDraft = Made<Omit<Served, 'server'>> & { readonly server: Made<Server> };

/** A restarted server applies this many of its last entries one by one, and takes the rest from a checkpoint. */
const RECENT = 8;

/** Applies the newly committed entries, and replies to the clients that waited for them. */
export function applyEntries(served: ServedDraft, before: number, rules: Rules): void {
  const { server } = served;
  const { log, lastApplied, leadership } = server.node;
  const { waiting } = server;
  const answers: Answer[] = [];
  let index = before;
  if (before === 0 && lastApplied > RECENT && lastApplied <= log.length) {
    index = waiting.reduce((least, one) => Math.min(least, one.index - 1), lastApplied - RECENT);
    Object.assign(server, stateAt(log, index));
  }
  while (++index <= lastApplied) {
    const entry = log.at(index);
    const executed = execute(server, entry, index, rules, leadership !== null);
    if (entry.session !== undefined) tellSession(served, entry.session, index, executed);
    server.machine = executed.machine;
    server.sessions = executed.sessions;
    for (const client of waiting) {
      if (client.index === index) answers.push(answerTo(client, entry, executed));
    }
  }
  if (answers.length === 0) return;
  served.answers = answers;
  server.waiting = waiting.filter(({ index }) => index > lastApplied);
}

function answerTo(
  { call, index, term }: Waiting,
  entry: Entry,
  { result, skippedBy }: Executed,
): Answer {
  // An entry from another term took its place: the client's own was lost with the old leader.
  if (term !== entry.term) return { call, status: 503, body: { error: 'overwritten' } };
  if (skippedBy === null) return { call, status: 200, body: { index, term, result } };
  const { sequence, ...first } = skippedBy;
  return sequence === entry.session?.sequence
    ? { call, status: 200, body: first }
    : { call, status: 503, body: { error: 'old-sequence' } };
}

function tellSession(
  served: ServedDraft,
  session: Numbered,
  index: number,
  { sessions, skippedBy }: Executed,
): void {
  const { server, facts } = served;
  const about = { rule: 'sessions', node: server.id, ...session, index } as const;
  if (skippedBy !== null) {
    const first = skippedBy.sequence === session.sequence ? skippedBy.index : null;
    const { command } = server.node.log.at(index);
    served.facts = [...facts, { kind: 'duplicate-skipped', ...about, command, first }];
  } else if (sessions !== server.sessions && sessionOf(server.sessions, session.client) === null) {
    served.facts = [...facts, { kind: 'client-registered', ...about }];
  }
}
