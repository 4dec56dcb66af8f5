/*
 * Finds out why one leader replaced another, from what happened to these two servers. For example, if S3 crashes, the user
 * times out S1, and S1 loses to S4, then the cause of S4's takeover is the crash.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import { crashedNodeOf } from '../../core/history/fault-facts.js';
import type { MissedHeartbeat } from '../../core/history/missed-heartbeat.js';
import type { Moment } from '../../core/history/moment.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { recentFacts } from '../explain/recent-facts.js';

/** `leader` is the old leader. `node` is the winner, or for a refused or failed election the candidate that deposed the old leader. */
export type TakeoverCause =
  | {
      readonly kind:
        | 'handover'
        | 'crash'
        | 'freeze'
        | 'removal'
        | 'lost-contact'
        | 'refused-election'
        | 'failed-election';
      readonly node: NodeId;
      readonly leader: NodeId;
    }
  | {
      readonly kind: 'forced-timeout';
      readonly node: NodeId;
      readonly leader: NodeId;
      /** True if the old leader led until the term of the winner's election reached it. */
      readonly hasDeposed: boolean;
    }
  | { readonly kind: 'missed-heartbeat'; readonly missed: MissedHeartbeat };

interface Leadership {
  readonly node: NodeId;
  readonly term: number;
}

/** Returns null if the recent facts do not show the cause. */
export function findTakeoverCause(
  moment: Moment,
  old: Leadership,
  winner: Leadership,
): TakeoverCause | null {
  const facts: TimedFact[] = [];
  for (const timed of recentFacts(moment)) {
    if (timed.fact.kind === 'became-leader' && timed.fact.term <= old.term) break;
    facts.unshift(timed);
  }
  const start = facts.findIndex(
    ({ fact }) =>
      fact.kind === 'election-started' && fact.node === winner.node && fact.term === winner.term,
  );
  const election = facts[start]?.fact;
  if (election?.kind !== 'election-started') return null;
  const servers = { node: winner.node, leader: old.node };
  if (election.rule === 'transfer') return { kind: 'handover', ...servers };
  const earlier = facts.slice(0, start + 1);
  const timeout = findTimeoutOf(earlier);
  if (
    earlier.some(({ fact, event }) => fact.kind === 'timed-out-by-hand' && event === timeout.event)
  ) {
    const deposing = findElectionBehind(facts, findEndOfLeadership(facts, old.node));
    const hasDeposed = deposing === election;
    return { kind: 'forced-timeout', ...servers, hasDeposed };
  }
  const timedEnd = findEndOfLeadership(earlier, old.node);
  const end = timedEnd?.fact;
  if (end?.kind === 'stepped-down')
    return { kind: end.rule === 'members' ? 'removal' : 'lost-contact', ...servers };
  if (end?.kind === 'frozen') return { kind: 'freeze', ...servers };
  if (end !== undefined && end.kind !== 'term-adopted') return { kind: 'crash', ...servers };
  const missed = earlier.findLast((one) => one.missed?.node === winner.node)?.missed;
  if (missed?.leader === old.node) return { kind: 'missed-heartbeat', missed };
  const deposer = findElectionBehind(earlier, timedEnd);
  if (deposer === null || deposer.node === winner.node) return null;
  const isRefused = earlier.some(
    ({ fact }) =>
      fact.kind === 'vote-refused' &&
      fact.candidate === deposer.node &&
      fact.term === deposer.term &&
      fact.reason === 'log-behind',
  );
  return {
    kind: isRefused ? 'refused-election' : 'failed-election',
    node: deposer.node,
    leader: old.node,
  };
}

/**
 * Returns the election whose term a server adopted, by following the messages that carried that term. For example, if
 * S2 and S3 both ask for votes in term 5, and S4 passes S3's term on to the leader, then it is S3's election. Returns null
 * if no term was adopted in the event of `timed`, or if `facts` do not show where it came from.
 */
export function findElectionBehind(
  facts: readonly TimedFact[],
  timed: TimedFact | null | undefined,
): FactOfKind<'election-started'> | null {
  if (timed?.adoption === undefined) return null;
  const { sender, term } = timed.adoption;
  const source = facts.find(
    ({ fact, event, adoption }) =>
      event < timed.event &&
      (fact.kind === 'election-started'
        ? fact.node === sender && fact.term === term
        : adoption?.node === sender && adoption.term === term),
  );
  return source?.fact.kind === 'election-started' ? source.fact : findElectionBehind(facts, source);
}

/** Returns the timeout that led to the election with which `facts` end. With pre-vote, that is an earlier event. */
export function findTimeoutOf(facts: readonly TimedFact[]): TimedFact {
  const start = facts.at(-1)!;
  const election = start.fact;
  if (election.kind !== 'election-started' || election.rule !== 'pre-vote') return start;
  const isOwn = ({ fact }: TimedFact): boolean =>
    fact.kind === 'pre-vote-started' && fact.node === election.node;
  return facts.findLast(isOwn) ?? start;
}

/** Returns the crash or step-down that ended a leader's term, or else a freeze that has not ended. */
function findEndOfLeadership(facts: readonly TimedFact[], leader: NodeId): TimedFact | null {
  const own = facts.filter(({ fact }) => 'node' in fact && fact.node === leader);
  const end = own.find(
    ({ fact }) => crashedNodeOf(fact) !== null || factTrait(fact, 'story') === 'step-down',
  );
  const pause = own.findLast(({ fact }) => fact.kind === 'frozen' || fact.kind === 'thawed');
  return end ?? (pause?.fact.kind === 'frozen' ? pause : null);
}
