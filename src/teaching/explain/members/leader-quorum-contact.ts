import { lastMajorityContact, recentlyHeardNodes } from '../../../core/raft/follower-contact.js';
import { termAt, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { hasGivenUpLease } from '../../../core/raft/lease.js';
import { rulesOf, stepClockAndTimeoutsFor, type World } from '../../../core/simulation/world.js';

/** A period in ms, and how much of it remains. */
interface Countdown {
  readonly left: number;
  readonly of: number;
}

/** A leader's latest contact with a majority, and the two timeouts that depend on it. */
export interface LeaderQuorumContact {
  /**
   * The servers of the majority that the leader heard from most recently. All were heard within the last `ago` ms. It
   * is null until a majority has been heard.
   */
  readonly majority: { readonly ids: readonly NodeId[]; readonly ago: number } | null;
  /** The time left on the lease; null without lease reads. */
  readonly lease: Countdown | null;
  /** The CheckQuorum countdown. After it runs out, the leader steps down at its next heartbeat. */
  readonly stepDownTimeout: Countdown;
}

/** Returns a leader's latest contact with a majority, or null unless it leads with CheckQuorum or a lease. */
export function leaderQuorumContact(
  world: World,
  node: RaftNode,
  time: number,
): LeaderQuorumContact | null {
  const rules = rulesOf(world, node.id);
  const beyond = node.leadership?.beyond;
  if (beyond == null || !(rules.checksQuorum() || rules.readsByLease())) return null;
  const heardSince = (at: number) => recentlyHeardNodes(node, (heardAt) => heardAt >= at);
  const at = lastMajorityContact(node, rules, time);
  const { seed, settings, oddities } = world;
  const [minTimeout, maxTimeout] =
    stepClockAndTimeoutsFor(seed, settings, 0, 0, oddities.clocks[node.id] ?? 1).electionTimeouts ??
    settings.electionTimeout;
  const countdown = (of: number, from = -Infinity) => ({ of, left: Math.max(0, from + of - time) });
  const hasLease =
    !hasGivenUpLease(node, rules) &&
    rules.knowsCommitted(termAtCommitIndex(node), node.currentTerm);
  return {
    majority:
      at === undefined ? null : { ids: heardSince(at).toSorted(), ago: Math.max(0, time - at) },
    lease: rules.readsByLease()
      ? countdown(rules.leaseDuration(minTimeout), hasLease ? at : undefined)
      : null,
    stepDownTimeout: countdown(maxTimeout, Math.max(at ?? -Infinity, beyond.since)),
  };
}

/** The term of a node's last committed entry. A buggy node's commitIndex can lie outside its log. */
export const termAtCommitIndex = ({ log, commitIndex }: RaftNode): number =>
  termAt(log, Math.max(log.start, Math.min(commitIndex, log.length)));
