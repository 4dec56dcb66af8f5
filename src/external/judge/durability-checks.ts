import type { NodeId } from '../../core/raft/node.js';
import type { RecordedReply, RecordedRequest, State, Step } from '../traces/trace.js';
import type { Divergence } from './finding.js';
import { isYes } from './known.js';

/** The votes and entries that servers have acknowledged to each other, which must survive a crash. */
export class Words {
  /** For each pair of servers, how far one has confirmed the other's requests in a term. */
  readonly #heard = new Map<string, number>();

  /** Records a reply that has arrived. */
  hear({ event, node, peer, request, reply }: Step): void {
    if (event !== 'reply' || peer === null || request === null || reply === null) return;
    if (!isYes(reply)) return;
    const name = nameOf(peer, node, request);
    this.#heard.set(name, Math.max(this.#heard.get(name) ?? 0, confirmedBy(request, reply)));
  }

  /** The part of a state that another server has learned from a reply; null if there is none. */
  heardOf({ event, node, peer, request, reply, state }: Step): State | null {
    if (event !== 'request' || peer === null || request === null || reply === null) return null;
    if (request.path === '/pre_vote') return null;
    const confirmed = confirmedBy(request, reply);
    const heard = this.#heard.get(nameOf(node, peer, request)) ?? -1;
    if (!isYes(reply) || heard < confirmed) return null;
    return request.path === '/request_vote'
      ? { ...state, log: undefined }
      : { ...state, votedFor: undefined, log: state.log?.truncate(confirmed) };
  }
}

const nameOf = (by: NodeId, to: NodeId, { path, body }: RecordedRequest) =>
  `${by} ${to} ${path} ${body.term}`;

const confirmedBy = ({ path, body }: RecordedRequest, reply: RecordedReply) =>
  path === '/append_entries' && 'matchIndex' in reply
    ? Math.min(reply.matchIndex, body.prevLogIndex + body.entries.length)
    : 0;

/** Time in ms for which a killed server may continue after its disk was copied. */
const LAST_MOMENTS = 20;

/**
 * Finds data that must be on disk (Figure 2, "Persistent state") but was lost in a restart. Changes from just before
 * the crash may be missing unless they were acknowledged. With `logsBeforeSaving`, this applies to all changes.
 */
export function forgottenBy(
  life: readonly Step[],
  { state }: Step,
  words: Words,
  writesLater: boolean,
): Divergence | null {
  const surely = writesLater ? -Infinity : (life.at(-1)?.at ?? 0) - LAST_MOMENTS;
  for (const step of life.toReversed()) {
    const lost = lostSince(step.state, state);
    if (lost === null || step.at < surely) return lost;
    const heard = words.heardOf(step);
    const proven = heard === null ? null : lostSince(heard, state);
    if (proven !== null) return proven;
  }
  return null;
}

function lostSince(was: State, is: State): Divergence | null {
  const term = was.currentTerm;
  if (term !== undefined && is.currentTerm !== undefined) {
    if (is.currentTerm < term) return { kind: 'term-forgotten', was: term, is: is.currentTerm };
    if (is.currentTerm > term) return null;
    const { votedFor } = is;
    if (votedFor !== undefined && typeof was.votedFor === 'string' && votedFor !== was.votedFor) {
      return { kind: 'vote-forgotten', term, was: was.votedFor, is: votedFor };
    }
  }
  const isUntold = was.unknownUpTo > 0 || is.unknownUpTo > 0;
  if (was.log === undefined || is.log === undefined || isUntold) return null;
  if (is.log.extends(was.log)) return null;
  return { kind: 'log-forgotten', was: was.log.length, is: is.log.length };
}
