/*
 * The elections and deletions of a run, read from its consecutive worlds with the paper's rules. It looks at no fact,
 * and at none of the page's conclusions. Moments are given as the numbers of events.
 */
import type { Entry } from '../../src/core/raft/node.js';
import { findServer, linkName, type World } from '../../src/core/simulation/world.js';
import { entryIn, isLogBehind, isSameEntry, majorityOf } from './paper-rules.js';

export type RefusalReason = 'stale-term' | 'already-voted' | 'log-behind';

export interface Candidacy {
  readonly candidate: string;
  readonly term: number;
  readonly start: World;
  readonly isForced: boolean;
  /** A voter can have several reasons. */
  readonly refusals: { voter: string; reason: RefusalReason; event: number }[];
  /** The servers that were down or cut off at some time during the election. */
  readonly absent: Set<string>;
  lackedMajority: boolean;
  /** The event after which the server was no longer a candidate in this term. */
  end: number;
  hasWon: boolean;
}

export interface Deletion {
  readonly server: string;
  readonly event: number;
  readonly entries: readonly Entry[];
}

export class RunAccount {
  readonly candidacies: Candidacy[] = [];
  readonly deletions: Deletion[] = [];
  readonly termChanges: { server: string; event: number }[] = [];
  world: World;

  constructor(world: World) {
    this.world = world;
  }

  add(after: World): void {
    const before = this.world;
    this.world = after;
    for (const [i, { id, node }] of after.servers.entries()) {
      const was = before.servers[i]!.node;
      if (was === node) continue;
      if (node.currentTerm > was.currentTerm) {
        this.termChanges.push({ server: id, event: after.events });
        if (node.votedFor === id) this.begin(id);
      }
      const entries = Array.from({ length: was.log.length }, (_, j) => j + 1)
        .filter((index) => !isSameEntry(entryIn(was.log, index), entryIn(node.log, index)))
        .map((index) => was.log.at(index));
      if (entries.length > 0) this.deletions.push({ server: id, event: after.events, entries });
    }
    this.noteRefusals(before);
    for (const candidacy of this.candidacies)
      if (candidacy.end === Infinity) this.follow(candidacy);
  }

  private begin(candidate: string): void {
    const { world } = this;
    this.candidacies.push({
      candidate,
      term: findServer(world, candidate)!.node.currentTerm,
      start: world,
      isForced: world.event.kind === 'command',
      refusals: [],
      absent: new Set(),
      lackedMajority: false,
      end: Infinity,
      hasWon: false,
    });
  }

  /** Figure 2, RequestVote. */
  private noteRefusals(before: World): void {
    const { event, events, time } = this.world;
    if (event.kind !== 'message') return;
    const call = before.exchanges.find(({ id }) => id === event.exchange.id);
    if (call?.path !== '/request_vote' || call.phase !== 'request') return;
    const { status, node } = findServer(before, call.to)!;
    if (status !== 'up' || call.lost !== null || time < call.arrivesAt) return;
    const { term, candidateId } = call.request;
    const reasons: Record<RefusalReason, boolean> = {
      'stale-term': term < node.currentTerm,
      'already-voted': term === node.currentTerm && (node.votedFor ?? candidateId) !== candidateId,
      'log-behind': isLogBehind(call.request, node.log),
    };
    const candidacy = this.candidacies.find((c) => c.candidate === candidateId && c.term === term);
    for (const reason of Object.keys(reasons) as RefusalReason[])
      if (reasons[reason]) candidacy?.refusals.push({ voter: call.to, reason, event: events });
  }

  private follow(candidacy: Candidacy): void {
    const { servers, cuts, events } = this.world;
    const { candidate, term } = candidacy;
    const { node, status } = findServer(this.world, candidate)!;
    candidacy.hasWon = node.leadership !== null && node.currentTerm === term;
    if (status !== 'up' || node.currentTerm !== term || node.candidacy === null) {
      candidacy.end = events;
      return;
    }
    const absent = servers.filter(
      (other) => other.status !== 'up' || cuts.includes(linkName(candidate, other.id)),
    );
    for (const { id } of absent) candidacy.absent.add(id);
    candidacy.lackedMajority ||= servers.length - absent.length < majorityOf(servers.length);
  }
}
