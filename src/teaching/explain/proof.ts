import { sameEntry } from '../../core/raft/log.js';
import type { Entry, Log, NodeId } from '../../core/raft/node.js';
import type { Property, Safety, Violation } from '../../core/safety/safety.js';
import { serverOf } from '../../core/simulation/world.js';
import type { Moment } from '../../core/history/moment.js';
import { entryAt } from './entries.js';

/** A section with D is in the dissertation. */
export const SECTIONS: Readonly<Record<Property, string>> = {
  'election-safety': '§5.2',
  'leader-append-only': '§5.3',
  'log-matching': '§5.3',
  'leader-completeness': '§5.4',
  'state-machine-safety': '§5.4.3',
  'fresh-reads': 'D§6.4',
  'exactly-once': 'D§6.3',
};

/** The nodes whose votes elected a leader, starting with the leader. */
export interface Majority {
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
}

/** The proof of a violation: two majorities in one term, or two entries where only one is possible. */
export type Proof =
  | {
      readonly kind: 'majorities';
      readonly term: number;
      readonly majorities: readonly [Majority, Majority];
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

/** True if the logs agree, and a state or a reply is wrong. */
export const isOfState = ({ differs, first }: Violation): boolean =>
  differs !== undefined || first !== undefined;

/** The proof of a violation at the moment when it happened. */
export function proofOf(moment: Moment, violation: Violation): Proof | null {
  const [a = '', b = a] = violation.nodes;
  if (violation.index === null) {
    const majorities = [
      majorityOf(moment, a, violation),
      majorityOf(moment, b, violation),
    ] as const;
    const shared = majorities[0].voters.filter((voter) => majorities[1].voters.includes(voter));
    return { kind: 'majorities', term: violation.term, majorities, shared };
  }
  if (isOfState(violation)) return null;
  const [logA, logB] = [a, b].map((id) => serverOf(moment.world, id)?.node.log);
  if (logA === undefined || logB === undefined) return null;
  const index = partingOf(logA, logB, violation.index);
  const entry = rightEntry(moment.safety, violation, index) ?? entryAt(logA, index);
  if (entry === null || index <= logB.start) return null;
  return { kind: 'entries', index, holder: a, entry, other: b, instead: entryAt(logB, index) };
}

/** The nodes whose votes were counted when a node was elected. */
function majorityOf({ votes, feed }: Moment, leader: NodeId, { term, at }: Violation): Majority {
  let elected = at;
  for (let i = feed.length; i > 0; i--) {
    const told = feed.at(i);
    const { fact } = told;
    if (fact.kind === 'became-leader' && fact.node === leader && fact.term === term) {
      elected = told.at;
      break;
    }
  }
  const ballots = votes.slice(1).find((one) => one.term === term)?.ballots ?? [];
  const counted = ballots.filter(
    (ballot) => ballot.candidate === leader && ballot.state === 'counted' && ballot.at <= elected,
  );
  const others = counted.map(({ voter }) => voter).filter((voter) => voter !== leader);
  return { leader, voters: [leader, ...others] };
}

/** The first index at which two logs differ, or `last` if they are equal up to there. */
function partingOf(a: Log, b: Log, last: number): number {
  for (let index = Math.max(a.start, b.start) + 1; index < last; index++) {
    if (index > a.length || index > b.length) break;
    if (!sameEntry(a.at(index), b.at(index))) return index;
  }
  return last;
}

/** The entry that was committed, applied or stored first at an index, depending on the property. */
function rightEntry(
  { committed, applied, stored }: Safety,
  { property, term, index }: Violation,
  at: number,
): Entry | null {
  if (at !== index) return null;
  switch (property) {
    case 'leader-completeness':
      return at <= committed.length ? committed.at(at).entry : null;
    case 'state-machine-safety':
      return at <= applied.length ? applied.at(at).entry : null;
    case 'log-matching':
      return stored.at(at).find(({ entry }) => entry.term === term)?.entry ?? null;
    default:
      return null;
  }
}
