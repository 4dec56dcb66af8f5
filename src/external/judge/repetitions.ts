import type { AppendEntries } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { deletedUpTo, type Step } from '../traces/trace.js';
import { findingOf, type Divergence, type Finding } from './finding.js';
import { isYes, type Known } from './known.js';

/** One or two repetitions can be harmless. Three in a row show that there is no progress. */
const TOO_OFTEN = 3;

/** A series of equal requests by one server, or between two. */
interface Row {
  /** Null if the request does not matter. */
  readonly request: AppendEntries | null;
  times: number;
  /** The last index that the follower confirmed without a record by the leader. */
  confirmed: number;
  /** Steps that have not been reported yet. */
  readonly untold: Step[];
  /** The number of times the request was sent again after the first reply. */
  resent: number;
}

/** Finds AppendEntries that are repeated without effect, and the server responsible. */
export class Repetitions {
  readonly #rows = new Map<string, Row>();
  #tellsSends = false;

  /**
   * Leaders 3: the leader goes back after a rejection, and forward after a success. Uses its known state after the
   * step.
   */
  ofLeader(step: Step, { node }: Known): readonly Finding[] {
    const { event, request, reply, peer } = step;
    if (request?.path !== '/append_entries' || peer === null) return [];
    const { body } = request;
    const name = `${step.node} ${peer}`;
    if (event === 'send') {
      this.#tellsSends = true;
      const row = this.#rows.get(name);
      if (row !== undefined && isAlike(row.request, body)) row.resent++;
      return this.#afterSending(step, peer, body);
    }
    const { leadership } = node;
    if (event !== 'reply' || reply === null || body.term !== node.currentTerm) return [];
    if (leadership === null) return [];
    // A server can be removed while its reply is in flight.
    if (!followersOf(node).includes(peer)) return [];
    const { prevLogIndex } = body;
    if (isYes(reply)) {
      this.#end(name);
      return this.#afterSuccess(step, peer, prevLogIndex + body.entries.length);
    }
    const next = leadership.nextIndex[peer];
    const goesBack = next !== undefined && next <= prevLogIndex;
    const isOver = (leadership.matchIndex[peer] ?? 0) >= prevLogIndex;
    // It cannot go back into its snapshot.
    if (goesBack || isOver || prevLogIndex <= deletedUpTo(step.state)) return this.#end(name);
    const row = this.#row(name, body);
    // Requests sent before the first reply can all be rejected. Only later ones show that the leader does not step
    // back.
    const isSure = this.#tellsSends ? row.resent >= TOO_OFTEN - 1 : next !== undefined;
    return this.#count(row, step, isSure, { kind: 'refused-again', follower: peer, prevLogIndex });
  }

  /** Leaders 3: requests start at nextIndex. Once or twice, it may have been lowered in the meantime. */
  #afterSending(step: Step, follower: NodeId, { prevLogIndex }: AppendEntries): readonly Finding[] {
    const name = `${step.node} ${follower} sent`;
    const { role, nextIndex: all } = step.state;
    const nextIndex = all?.[follower] ?? Infinity;
    if (role !== 'leader' || prevLogIndex < Math.max(nextIndex, deletedUpTo(step.state) + 1))
      return this.#end(name);
    const row = this.#rows.get(name) ?? newRow(null);
    this.#rows.set(name, row);
    return this.#count(row, step, true, {
      kind: 'entries-skipped',
      follower,
      prevLogIndex,
      nextIndex,
    });
  }

  /** Leaders 3: a leader must record a confirmation, at the latest with the next reply. */
  #afterSuccess(step: Step, follower: NodeId, confirmed: number): readonly Finding[] {
    const name = `${step.node} ${follower} confirmed`;
    const matchIndex = step.state.matchIndex?.[follower] ?? Infinity;
    const row = this.#rows.get(name) ?? newRow(null);
    if (matchIndex >= Math.max(confirmed, row.confirmed)) return this.#end(name);
    // A heartbeat may confirm less than is already known.
    if (matchIndex >= confirmed) return [];
    row.confirmed = confirmed;
    this.#rows.set(name, row);
    return this.#count(row, step, true, { kind: 'matched-short', follower, matchIndex, confirmed });
  }

  /** AppendEntries 2: matching entries must be accepted. `wouldAccept` asks whether correct Raft would. */
  ofFollower(step: Step, fits: () => boolean): readonly Finding[] {
    const { event, request, reply, node } = step;
    if (event !== 'request' || request?.path !== '/append_entries' || reply === null) return [];
    // Many programs reject a request that starts in their snapshot.
    if (isYes(reply) || request.body.prevLogIndex < deletedUpTo(step.state) || !fits())
      return this.#end(node);
    const { leaderId: leader, prevLogIndex } = request.body;
    const row = this.#row(node, request.body);
    return this.#count(row, step, true, { kind: 'refused-needlessly', leader, prevLogIndex });
  }

  #end(name: string): readonly Finding[] {
    this.#rows.delete(name);
    return [];
  }

  /** The series of a request. A different request starts a new one. */
  #row(name: string, request: AppendEntries): Row {
    const known = this.#rows.get(name);
    if (known !== undefined && isAlike(known.request, request)) return known;
    const row = newRow(request);
    this.#rows.set(name, row);
    return row;
  }

  /** Extends a series. If it becomes too long, all of its steps are reported. */
  #count(row: Row, step: Step, isSure: boolean, what: Divergence): readonly Finding[] {
    row.times++;
    row.untold.push(step);
    if (row.times < TOO_OFTEN || !isSure) return [];
    return row.untold.splice(0).map((one) => findingOf(one, what));
  }
}

const newRow = (request: AppendEntries | null): Row => ({
  request,
  times: 0,
  confirmed: 0,
  untold: [],
  resent: 0,
});

const isAlike = (a: AppendEntries | null, b: AppendEntries) =>
  a?.term === b.term && a.prevLogIndex === b.prevLogIndex;
