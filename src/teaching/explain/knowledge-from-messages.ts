import { type NodeId, type Role } from '../../core/raft/node.js';
import { Log } from '../../core/raft/log.js';
import type {
  AppendExchange,
  Exchange,
  Failure,
  VoteExchange,
} from '../../core/simulation/exchange.js';
import { termIn } from './entries.js';

/** One node's knowledge about another, from the newest message and its implications. Times in ms. */
export interface Known {
  readonly id: NodeId;
  /** When that message arrived and when it was sent; null if there was none. */
  readonly heard: { readonly at: number; readonly sentAt: number } | null;
  readonly term: number | null;
  /** The role in which it was sent; null if the message does not show it. */
  readonly role: Role | null;
  /** Its vote in that term. */
  readonly votedFor: NodeId | null;
  /** The known part of its log, from the first entry. Logs with a common entry are equal up to that entry (§5.3). */
  readonly log: Log;
  /** The known length of its log, or a minimum. */
  readonly reaches: { readonly index: number; readonly exactly: boolean } | null;
  readonly commitIndex: number | null;
  /** The last failed call to it, if that was after the last message. Time in ms. */
  readonly silent: { readonly at: number; readonly failure: Failure } | null;
}

export function unheard(id: NodeId): Known {
  return {
    id,
    heard: null,
    term: null,
    role: null,
    votedFor: null,
    log: Log.empty,
    reaches: null,
    commitIndex: null,
    silent: null,
  };
}

/** The receiver of a message: its log after handling the message, and the time in ms. */
export interface Ear {
  readonly log: Log;
  readonly now: number;
}

/** A candidate has voted for itself, and states the end of its log. */
export function ofCandidate(known: Known, { from, request }: VoteExchange, { log }: Ear): Known {
  const { term, lastLogIndex: index, lastLogTerm } = request;
  return {
    ...inTerm(known, term, 'candidate'),
    votedFor: from,
    log: upTo(index, lastLogTerm, log, known.log) ?? Log.empty,
    reaches: { index, exactly: true },
  };
}

/** A node that asks for pre-votes states the end of its log. It is in the term before the one it asks about. */
export function ofAsker(known: Known, { request }: Exchange<'/pre_vote'>, { log }: Ear): Known {
  const { lastLogIndex: index, lastLogTerm } = request;
  return {
    ...inTerm(known, request.term - 1, 'candidate'),
    log: upTo(index, lastLogTerm, log, known.log) ?? Log.empty,
    reaches: { index, exactly: true },
  };
}

/** A reply that states its sender's term and nothing else. */
export function ofTerm(known: Known, { reply }: Exchange<'/pre_vote' | '/timeout_now'>): Known {
  const term = reply?.body?.term ?? known.term;
  return term === null ? known : inTerm(known, term, null);
}

/** TimeoutNow only shows that its sender leads this term. */
export function ofPredecessor(known: Known, { request, from }: Exchange<'/timeout_now'>): Known {
  return { ...inTerm(known, request.term, 'leader'), votedFor: from };
}

/** A leader states the entry before those that it sends. During its term, its log only grows (§5.3). */
export function ofLeader(known: Known, { from, request }: AppendExchange, { log }: Ear): Known {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const before = upTo(prevLogIndex, prevLogTerm, log, known.log);
  const told = before === null ? null : entries.reduce((all, entry) => all.append(entry), before);
  const led = known.role === 'leader' && known.term === term;
  const held = led && known.log.length > (told?.length ?? 0) ? known.log : (told ?? Log.empty);
  const least = Math.max(prevLogIndex + entries.length, led ? (known.reaches?.index ?? 0) : 0);
  return {
    ...inTerm(known, term, 'leader'),
    votedFor: from,
    log: held,
    reaches: { index: least, exactly: false },
    commitIndex: leaderCommit,
  };
}

/** A snapshot is the committed beginning of the leader's log. */
export function ofSnapshot(known: Known, { from, request }: Exchange<'/install_snapshot'>): Known {
  const { term, leaderId: _, ...snapshot } = request;
  const { lastIncludedIndex: index } = snapshot;
  const earlier = known.role === 'leader' && known.term === term ? known : unheard(from);
  return {
    ...inTerm(known, term, 'leader'),
    votedFor: from,
    log: earlier.log.after(snapshot),
    reaches: { index: Math.max(index, earlier.reaches?.index ?? 0), exactly: false },
    commitIndex: Math.max(index, earlier.commitIndex ?? 0),
  };
}

/** A follower that replies to a snapshot in the same term has everything that it covers. */
export function ofInstaller(
  known: Known,
  { request, reply }: Exchange<'/install_snapshot'>,
): Known {
  const { term: asked, leaderId: _, ...snapshot } = request;
  const term = reply?.body?.term ?? asked;
  if (term !== asked) return inTerm(known, term, null);
  const now = inTerm(known, term, 'follower');
  const log = Log.of([], snapshot);
  return log.length < known.log.length
    ? now
    : { ...now, log, reaches: { index: log.length, exactly: false } };
}

/** A granted vote shows the voter's choice. A rejection only shows that it is not this candidate. */
export function ofVoter(known: Known, { from, request, reply }: VoteExchange): Known {
  const { term, voteGranted } = reply?.body ?? { term: request.term, voteGranted: false };
  const now = inTerm(known, term, voteGranted ? 'follower' : null);
  return voteGranted ? { ...now, votedFor: from } : now;
}

/** A follower that accepts a request has everything that the request covers. */
export function ofFollower(known: Known, { request, reply }: AppendExchange, { log }: Ear): Known {
  const { term, success } = reply?.body ?? { term: request.term, success: false };
  const now = inTerm(known, term, term === request.term ? 'follower' : null);
  if (!success) return now;
  const { prevLogIndex, prevLogTerm, entries } = request;
  const index = prevLogIndex + entries.length;
  const held = upTo(index, entries.at(-1)?.term ?? prevLogTerm, log, known.log);
  if (held === null || held.length < known.log.length) return now;
  return { ...now, log: held, reaches: { index, exactly: false } };
}

/** The vote and the role from another term no longer hold. */
function inTerm(known: Known, term: number, role: Role | null): Known {
  const same = known.term === term;
  return { ...known, term, role, votedFor: same ? known.votedFor : null };
}

/** The prefix up to this index of the first log whose entry there has this term; null if there is none. */
function upTo(index: number, term: number, ...logs: readonly Log[]): Log | null {
  if (index === 0) return Log.empty;
  const log = logs.find((one) => termIn(one, index) === term);
  return log?.truncate(index) ?? null;
}
