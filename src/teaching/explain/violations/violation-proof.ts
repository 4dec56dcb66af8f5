import { isSameEntry } from '../../../core/raft/log.js';
import type { Entry, Log, NodeId } from '../../../core/raft/node.js';
import type {
  SafetyProperty,
  SafetyCheckerState,
  SafetyViolation,
} from '../../../core/safety/check-safety.js';
import { findServer } from '../../../core/simulation/world.js';
import type { Moment } from '../../../core/history/moment.js';
import { entryOrNullAt } from '../log-lookup.js';

/** The section that explains each safety property. The prefix D refers to the dissertation. */
export const PAPER_SECTION_BY_PROPERTY: Readonly<Record<SafetyProperty, string>> = {
  'election-safety': '§5.2',
  'leader-append-only': '§5.3',
  'log-matching': '§5.3',
  'leader-completeness': '§5.4',
  'state-machine-safety': '§5.4.3',
  'fresh-reads': 'D§6.4',
  'exactly-once': 'D§6.3',
};

/** The nodes whose votes elected a leader, starting with the leader. */
export interface ElectingMajority {
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  /** The number of votes that the leader counted. It is set only if these voters are not really a majority. */
  readonly claimedVotes?: number;
}

/** The proof of a violation: two majorities in one term, or two entries where only one is possible. */
export type ViolationProof =
  | {
      readonly kind: 'majorities';
      readonly term: number;
      readonly majorities: readonly [ElectingMajority, ElectingMajority];
      readonly shared: readonly NodeId[];
    }
  | {
      readonly kind: 'entries';
      readonly index: number;
      /** A node that had the right entry, and one that has a different entry or none (null). */
      readonly holder: NodeId;
      readonly entry: Entry;
      readonly other: NodeId;
      readonly instead: Entry | null;
    };

/** True if the violation is a wrong state machine state or client reply, as opposed to a difference between logs. */
export const isStateMachineViolation = ({ differs, first }: SafetyViolation): boolean =>
  differs !== undefined || first !== undefined;

/** The proof of a violation at the moment when it happened. */
export function buildViolationProof(
  moment: Moment,
  violation: SafetyViolation,
): ViolationProof | null {
  const [a = '', b = a] = violation.nodes;
  if (violation.index === null) {
    const majorities = [
      findElectingMajority(moment, a, violation),
      findElectingMajority(moment, b, violation),
    ] as const;
    const shared = majorities[0].voters.filter((voter) => majorities[1].voters.includes(voter));
    return { kind: 'majorities', term: violation.term, majorities, shared };
  }
  if (isStateMachineViolation(violation)) return null;
  const [logA, logB] = [a, b].map((id) => findServer(moment.world, id)?.node.log);
  if (logA === undefined || logB === undefined) return null;
  const index = firstDifferingIndex(logA, logB, violation.index);
  const entry = expectedEntryAt(moment.safety, violation, index) ?? entryOrNullAt(logA, index);
  if (entry === null || index <= logB.start) return null;
  return {
    kind: 'entries',
    index,
    holder: a,
    entry,
    other: b,
    instead: entryOrNullAt(logB, index),
  };
}

/** The nodes whose votes were counted when a node was elected. */
function findElectingMajority(
  { votes, feed }: Moment,
  leader: NodeId,
  { term, at }: SafetyViolation,
): ElectingMajority {
  let electedAt = at;
  let claimedVotes: number | undefined;
  for (let i = feed.length; i > 0; i--) {
    const timedFact = feed.at(i);
    const { fact } = timedFact;
    if (fact.kind === 'became-leader' && fact.node === leader && fact.term === term) {
      electedAt = timedFact.at;
      if (fact.despite === 'too-few') claimedVotes = fact.votes;
      break;
    }
  }
  const ballots = votes.slice(1).find((one) => one.term === term)?.ballots ?? [];
  const counted = ballots.filter(
    (ballot) => ballot.candidate === leader && ballot.state === 'counted' && ballot.at <= electedAt,
  );
  const others = counted.map(({ voter }) => voter).filter((voter) => voter !== leader);
  return {
    leader,
    voters: [leader, ...others],
    ...(claimedVotes !== undefined && { claimedVotes }),
  };
}

/** The first index at which two logs differ, or `last` if they are equal up to there. */
function firstDifferingIndex(a: Log, b: Log, last: number): number {
  for (let index = Math.max(a.start, b.start) + 1; index < last; index++) {
    if (index > a.length || index > b.length) break;
    if (!isSameEntry(a.at(index), b.at(index))) return index;
  }
  return last;
}

/** The entry that was committed, applied or stored first at an index, depending on the property. */
function expectedEntryAt(
  { committed, applied, stored }: SafetyCheckerState,
  { property, term, index }: SafetyViolation,
  at: number,
): Entry | null {
  if (at !== index) return null;
  switch (property) {
    case 'leader-completeness':
      return at <= committed.length ? committed.at(at).entry : null;
    case 'state-machine-safety':
      return at <= applied.length ? applied.at(at).entry : null;
    case 'log-matching':
      if (at > stored.length) return null;
      return stored.at(at).find(({ entry }) => entry.term === term)?.entry ?? null;
    default:
      return null;
  }
}
