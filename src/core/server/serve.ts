import { Log } from '../raft/log.js';
import type { At, Input } from '../raft/messages.js';
import type { Rules } from '../raft/rules.js';
import { step } from '../raft/step.js';
import { applyEntries, type ServedDraft } from './applying.js';
import { stateAt } from './checkpoints.js';
import type { SettledRead, Step } from '../raft/step-context.js';
import { readFrom, wayOf } from './reads.js';
import { emptyState, stateOf, type State } from './state.js';
import type { Answer, ClientReply, Served, Server, ServerInput } from './server.js';

type ClientInput = Extract<ServerInput, { kind: 'command' }>;

/** Takes a running server through one input. Pure, like `step`. */
export function serve(server: Server, input: ServerInput, at: At, rules: Rules): Served {
  if (input.kind === 'command') return serveClient(server, input, at, rules);
  const given = input.kind === 'compact' ? withData(server, input.index, rules) : input;
  return carryOn(server, step(server.node, given, at, rules), rules);
}

/**
 * True if a server has applied `threshold` entries since its last snapshot. Its driver then gives it the input
 * `compact`.
 */
export function isSnapshotDue(
  { status, node: { log, lastApplied } }: Server,
  after: number,
): boolean {
  return status === 'up' && after > 0 && lastApplied - log.start >= after && log.has(lastApplied);
}

function withData(server: Server, wanted: number | undefined, rules: Rules): Input {
  const { log, lastApplied } = server.node;
  const index = wanted ?? lastApplied;
  const saved = rules.snapshotStateAt(index, lastApplied);
  const state = saved >= lastApplied ? server : stateAt(log, saved);
  const { sessions } = rules.snapshotHasSessions() ? state : emptyState;
  return { kind: 'compact', index, data: { machine: state.machine, sessions } satisfies State };
}

/** Adds to a node's step its effects on the state machine and on the clients. */
function carryOn(server: Server, taken: Step, rules: Rules, client?: ClientInput): Served {
  const { node, sends, reply, facts, reads } = taken;
  // An unchanged server stays the same object. Taking a command or applying an entry always changes the node.
  const { id, status, machine, sessions, waiting, panic } = server;
  const next =
    node === server.node ? server : { id, status, node, machine, sessions, waiting, panic };
  const served: ServedDraft = { server: next, sends, reply, answers: [], forward: null, facts };
  if (client !== undefined) takeCommand(served, client, server.node.log);
  // A snapshot that comes with a request is the leader's.
  if (reply !== null && node.log.snapshot !== server.node.log.snapshot) {
    Object.assign(served.server, stateOf(node.log.snapshot));
    leaveClients(served, node.log.start);
  } else if (node.lastApplied !== server.node.lastApplied) {
    applyEntries(served, server.node.lastApplied, rules);
  }
  if (reads.length > 0) answerReads(served, reads);
  if (
    waiting.length > 0 &&
    node.leadership === null &&
    facts.some(({ kind }) => kind === 'stepped-down')
  ) {
    leaveClients(served, Infinity);
  }
  return served;
}

function serveClient(server: Server, input: ClientInput, at: At, rules: Rules): Served {
  const { call, command } = input;
  const by = wayOf(command, input.read, rules);
  if (by === 'log') return carryOn(server, step(server.node, input, at, rules), rules, input);
  if (by === 'local') {
    const { id, lastApplied } = server.node;
    const body = readFrom(server.node, server.machine, command, lastApplied);
    const fact = {
      kind: 'read-locally',
      rule: 'read-index',
      node: id,
      command,
      lastApplied,
    } as const;
    const answers = [{ call, status: 200, body } as const];
    return { server, sends: [], reply: null, answers, forward: null, facts: [fact] };
  }
  const read = { kind: 'read', call, command, by } as const;
  return carryOn(server, step(server.node, read, at, rules), rules, input);
}

/**
 * A leader's client waits for its entry, a follower forwards the command, and without a known leader the client gets an
 * error at once.
 */
function takeCommand(served: ServedDraft, input: ClientInput, before: Log): void {
  const { call, forwarded } = input;
  const { server } = served;
  const { log, currentTerm: term, leadership, leaderId: leader } = server.node;
  if (log !== before) {
    server.waiting = [...server.waiting, { call, index: before.length + 1, term }];
  } else if (leadership !== null) {
    // The node remembers reads itself, and takes no commands while it hands over.
    const successor = leadership.beyond?.transfer?.to;
    if (served.facts.some(({ kind }) => kind === 'not-leader') && successor !== undefined) {
      const body: ClientReply = { error: 'transferring', leader: successor };
      served.answers = [{ call, status: 503, body }];
    }
  } else if (leader !== null && !forwarded) {
    const { kind: _kind, forwarded: _forwarded, ...request } = input;
    served.forward = { ...request, to: leader };
  } else {
    const body: ClientReply =
      leader === null ? { error: 'no-leader' } : { error: 'not-leader', leader };
    served.answers = [{ call, status: 503, body }];
  }
}

/** Replies to the reads that the leader has confirmed, and to those that it can no longer confirm. */
function answerReads(served: ServedDraft, reads: readonly SettledRead[]): void {
  const { node, machine } = served.server;
  const { leaderId: leader } = node;
  const answers = reads.map(({ call, command, readIndex }): Answer => {
    if (readIndex !== null) {
      return { call, status: 200, body: readFrom(node, machine, command, readIndex) };
    }
    const error: ClientReply =
      leader === null ? { error: 'no-leader' } : { error: 'not-leader', leader };
    return { call, status: 503, body: error };
  });
  served.answers = [...served.answers, ...answers];
}

/** D§6.2: tells the clients that wait for entries up to an index that the node does not know the outcome. */
function leaveClients(served: ServedDraft, upTo: number): void {
  const { server } = served;
  const left = server.waiting
    .filter(({ index }) => index <= upTo)
    .map(({ call }): Answer => ({
      call,
      status: 503,
      body: { error: 'outcome-unknown' },
    }));
  served.answers = [...served.answers, ...left];
  server.waiting = server.waiting.filter(({ index }) => index > upTo);
}
