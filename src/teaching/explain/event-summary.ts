import type { Moment } from '../../core/history/moment.js';
import { startsElection } from '../../core/history/news.js';
import type { NodeId } from '../../core/raft/node.js';
import { isForcedTimer } from '../../core/simulation/command.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { isEntryCommitted } from './entry-status.js';
import { findEventDetails, type EventDetails } from './event-details.js';
import { findLeftoverEntries, type LeftoverEntries } from './leftover-entries.js';
import { findLastFact } from './recent-facts.js';
import { findRestraints, type Restraint } from './restraints.js';
import { isRejectedInSnapshot } from './snapshot-repair.js';
import type { DiskLoss } from '../../core/server/raft-server.js';

/** An event's main fact, and what the rest of the event and the run add to it. */
export interface EventSummary extends EventDetails {
  readonly mainFact: Fact;
  readonly facts: readonly Fact[];
  /** True if the entry that the leader declines to mark as committed is in fact already committed. */
  readonly isWithheldCommitted: boolean;
  /** The cluster's leftover entries after a follower has accepted a request. */
  readonly leftovers: LeftoverEntries | null;
  readonly restraints: readonly Restraint[];
  /** True if a follower rejects a request, and the leader has no earlier entry to try because of its snapshot. */
  readonly needsSnapshot: boolean;
  /** A server that cannot forward a request, because it knows of no leader. */
  readonly withoutLeader: NodeId | null;
  /** True if the event is a forced timer that moves its server's own clock forward. */
  readonly skipsClock: boolean;
  /** The ms that `set-timer` had given the election timer that ran out in the event. */
  readonly setTimerMs: number | null;
  readonly restart: Restart | null;
}

/** What a simulated server has after a restart, and what it lost while it was down. */
export interface Restart {
  readonly node: NodeId;
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly loses: readonly DiskLoss[] | 'wiped';
}

/** Summarizes an event. If the moment is later than the event, the details that need the event's world are left out. */
export function summarizeEvent(
  mainFact: Fact,
  facts: readonly Fact[],
  moment: Moment,
): EventSummary {
  const { event } = moment.world;
  const isLatest = event.facts.includes(mainFact);
  const refusal = facts.find((fact) => fact.kind === 'not-leader');
  const knowsNoLeader = refusal?.leader === null && refusal.successor === undefined;
  return {
    mainFact,
    facts,
    ...(isLatest && findEventDetails(mainFact, moment.world)),
    isWithheldCommitted: isWithheldCommitted(mainFact, moment),
    leftovers: isLatest && mainFact.kind === 'append-accepted' ? findLeftoverEntries(moment) : null,
    restraints: isLatest ? findRestraints(moment.world) : [],
    needsSnapshot: isLatest && isRejectedInSnapshot(mainFact, moment.world),
    withoutLeader: knowsNoLeader ? refusal.node : null,
    setTimerMs: isLatest ? findSetTimerMs(mainFact, moment) : null,
    restart: isLatest ? findRestart(mainFact, moment) : null,
    skipsClock:
      isLatest &&
      event.kind === 'command' &&
      isForcedTimer(event.command) &&
      !event.command.keepsClock,
  };
}

export function findRestart(fact: Fact, moment: Moment): Restart | null {
  if (fact.kind !== 'restarted' || fact.recorded !== undefined) return null;
  const { id, currentTerm: term, votedFor } = findServer(moment.world, fact.node)!.node;
  const stop = findLastFact(
    moment,
    (one) =>
      (one.kind === 'killed' || one.kind === 'panicked' || one.kind === 'wiped') && one.node === id,
  )?.fact;
  const loses = stop?.kind === 'wiped' ? 'wiped' : stop && 'loses' in stop ? stop.loses : [];
  return { node: id, term, votedFor, loses };
}

function findSetTimerMs(start: Fact, moment: Moment): number | null {
  const { event, oddities, time } = moment.world;
  if (event.kind !== 'timer' || !startsElection(start)) return null;
  const timer = oddities.timers?.[start.node];
  if (timer?.deadline !== time || timer.duration !== start.waited) return null;
  const set = itemsSince(moment.record.actions, 0).find(
    ({ fact }) => fact.kind === 'timer-set' && fact.node === start.node,
  );
  return set?.fact.kind === 'timer-set' ? set.fact.ms : null;
}

export function isWithheldCommitted(fact: Fact, moment: Moment): boolean {
  if (fact.kind !== 'commit-withheld') return false;
  const { node, index, term } = fact;
  const leader = findServer(moment.world, node)?.node;
  if (leader?.log.has(index) !== true || leader.commitIndex >= index) return false;
  const entry = leader.log.at(index);
  return entry.term === term && isEntryCommitted(moment, index, entry) === true;
}

/** The entries that a follower stores in one event, by their first and last index. */
export interface StoredEntries {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
  /** True if the follower lacked committed entries and now has them all. */
  readonly isCatchUp: boolean;
  /** The leader has committed entries that this message did not bring. */
  readonly isStillBehind: boolean;
}

/** Returns the entries that a follower stores in an event, or null if there are none. */
export function findStoredEntries(facts: readonly Fact[]): StoredEntries | null {
  const accepted = facts.find((fact) => fact.kind === 'append-accepted');
  if (accepted === undefined || accepted.stored === 0) return null;
  const { node, from, stored } = accepted;
  const commit = facts.find((fact) => fact.kind === 'commit-learned');
  const isCorrect = accepted.despite === undefined && commit?.despite === undefined;
  const learned = isCorrect && commit !== undefined && commit.from < commit.to ? commit : null;
  const isStillBehind = learned !== null && learned.to < learned.leaderCommit;
  const isCatchUp = learned !== null && learned.to >= from && !isStillBehind;
  return { node, from, to: from + stored - 1, isCatchUp, isStillBehind };
}
