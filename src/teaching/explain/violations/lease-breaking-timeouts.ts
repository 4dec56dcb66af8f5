import type { Moment } from '../../../core/history/moment.js';
import type { TimedFact } from '../../../core/history/timed-fact.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { CommandSource } from '../../../core/simulation/command.js';
import type { FactOfKind } from '../../../core/simulation/facts.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { recentFacts } from '../recent-facts.js';

/** A forced or shortened election timeout that let `node` help to elect a new leader during the lease of `leader`. */
export interface LeaseBreakingTimeout extends Pick<TimedFact, 'at' | 'event'> {
  readonly node: NodeId;
  readonly by: CommandSource;
  readonly leader: NodeId;
  /** True if the event only set the timer, which expired later. */
  readonly isShortened: boolean;
}

/**
 * Returns the early timeouts that broke the lease with which a leader answered a read in the moment's event. A lease
 * relies on each follower to support no candidate for an election timeout after it heard from the leader (D§6.4.1).
 * The list is empty if the lease holds, or if a bug or a drifting clock is enough to explain why it does not.
 */
export function findLeaseBreakingTimeouts(moment: Moment): readonly LeaseBreakingTimeout[] {
  const { world, deviations } = moment;
  const read = world.event.facts.find((fact) => fact.kind === 'read-by-lease');
  const leader = read && findServer(world, read.node)?.node;
  if (leader === undefined || deviations.lines.length > 0) return [];
  const facts = [...recentFacts(moment)];
  const win = facts.findLast(
    ({ fact }) => fact.kind === 'became-leader' && fact.term > leader.currentTerm,
  );
  if (win?.fact.kind !== 'became-leader') return [];
  const earlier = facts.filter(({ event }) => event <= win.event);
  return countedVotersOf(moment, win.fact).flatMap((voter) => {
    const contactAt = leader.leadership?.beyond?.heardAt[voter];
    if (contactAt === undefined || contactAt + minTimeoutOf(world, voter) <= world.time) return [];
    // Find the timeout with which the voter left the leader. Its timeouts in later terms no longer affect the lease.
    const start = earlier.find(
      ({ fact }) =>
        (fact.kind === 'pre-vote-started' &&
          fact.node === voter &&
          fact.currentTerm === leader.currentTerm) ||
        (fact.kind === 'election-started' &&
          fact.node === voter &&
          fact.rule !== 'pre-vote' &&
          fact.before === leader.currentTerm),
    );
    if (start === undefined || start.at < contactAt) return [];
    const cause = findTimerCommand(earlier, voter, start);
    return cause === null ? [] : [{ ...cause, leader: leader.id }];
  });
}

/** Finds the command that made a node time out at `timeout`, among `facts` that are sorted newest first. */
function findTimerCommand(
  facts: readonly TimedFact[],
  node: NodeId,
  timeout: TimedFact,
): Omit<LeaseBreakingTimeout, 'leader'> | null {
  for (const { fact, at, event } of facts) {
    if (fact.kind === 'timed-out-by-hand' && event === timeout.event)
      return { node, by: fact.by, at, event, isShortened: false };
    if (fact.kind === 'timer-set' && fact.node === node && event < timeout.event)
      return at + fact.ms === timeout.at
        ? { node, by: fact.by, at, event, isShortened: true }
        : null;
  }
  return null;
}

/** The servers whose votes won an election, in the order in which the winner counted them. */
function countedVotersOf({ votes }: Moment, win: FactOfKind<'became-leader'>): readonly NodeId[] {
  const ballots = [...votes].find(({ term }) => term === win.term)?.ballots ?? [];
  const voters = ballots
    .filter(({ candidate, state }) => candidate === win.node && state === 'counted')
    .map(({ voter }) => voter);
  // Leave out the votes that arrived after the win. In joint consensus, `votes` counts only the new voters.
  return win.old === undefined ? voters.slice(0, win.votes) : voters;
}

/** The shortest election timeout of a server in simulated ms, at the speed of its clock. */
const minTimeoutOf = ({ settings, oddities }: World, id: NodeId): number =>
  settings.electionTimeout[0] / (oddities.clocks[id] ?? 1);
