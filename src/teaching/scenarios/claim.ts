import type { Moment } from '../../core/history/moment.js';
import { areVotesDivided } from './divided-votes.js';
import type { VoteHistory } from '../../core/history/vote-history.js';
import type { VoterSets } from '../../core/raft/configuration.js';
import { configurationOf, type Entry, type NodeId } from '../../core/raft/node.js';
import type { SafetyProperty, SafetyCheckerState } from '../../core/safety/check-safety.js';
import {
  roleOrStatusOf,
  type RaftServer,
  type RoleOrStatus,
} from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findLeader, rulesOf, type World } from '../../core/simulation/world.js';

/** An exact count or an inclusive range. */
export type CountOrRange = number | readonly [least: number, most: number];

/** The nodes that a claim must hold on: either a list of nodes, or a minimum number of nodes. The default is 1. */
export type NodeSelector = readonly NodeId[] | number;

/** Any node, or any property. */
export const CLAIM_WILDCARD = 'any';

/** Things that can be counted in a run. */
export type FactCounterName =
  | 'elections'
  | 'wins'
  | 'depositions'
  | 'votesRefused'
  | 'refusals'
  | 'deletions'
  | 'acknowledged'
  | 'unacknowledged'
  | 'panics'
  | 'changes'
  | 'changesRefused';

/** The facts that each counter includes. */
export const FACT_COUNTER_PREDICATES: Readonly<Record<FactCounterName, (fact: Fact) => boolean>> = {
  elections: (fact) => fact.kind === 'election-started',
  wins: (fact) => fact.kind === 'became-leader',
  depositions: (fact) => fact.kind === 'term-adopted' && fact.role === 'leader',
  votesRefused: (fact) => fact.kind === 'vote-refused',
  refusals: (fact) => fact.kind === 'append-refused',
  deletions: (fact) => fact.kind === 'entries-deleted',
  acknowledged: (fact) => fact.kind === 'client-answered' && 'index' in fact.answer,
  /** Includes requests whose result is unknown to the client. */
  unacknowledged: (fact) => fact.kind === 'client-answered' && !('index' in fact.answer),
  panics: (fact) => fact.kind === 'panicked',
  changes: (fact) => fact.kind === 'configured' && fact.how === 'appended',
  changesRefused: (fact) => fact.kind === 'configuration-refused',
};

/** A statement about a moment of a run, named by its first field. Commands are in log form: `SET x = 5`. */
export type RunClaim =
  /** This node leads the highest term; `any`: there is a leader; null: there is none. */
  | { readonly leader: NodeId | null; readonly term?: CountOrRange }
  /** These nodes have this role or status. Simultaneous leaders have different terms. */
  | { readonly role: RoleOrStatus; readonly on?: NodeSelector; readonly term?: CountOrRange }
  /** The exact log, each entry given by its term or command. */
  | { readonly log: readonly (number | string)[]; readonly on?: NodeSelector }
  /** The log contains this command. */
  | { readonly stored: string; readonly on?: NodeSelector }
  /** The log does not contain this command. */
  | { readonly lacks: string; readonly on?: NodeSelector }
  /** The node knows that this command is committed. */
  | { readonly committed: string; readonly on?: NodeSelector }
  | AnswerClaim
  /** The snapshot's `lastIncludedIndex`; 0 if there is none. */
  | { readonly snapshot: CountOrRange; readonly on?: NodeSelector }
  /**
   * The voters in the node's configuration, in any order. For a joint configuration, give either two lists (old and new
   * voters) or one list of all its voters.
   */
  | { readonly members: readonly NodeId[] | VoterSets; readonly on?: NodeSelector }
  /** This property has been broken; `any`: at least one has. */
  | { readonly violation: SafetyProperty | typeof CLAIM_WILDCARD }
  /** The longest series of consecutive split votes. */
  | { readonly splitVotes: CountOrRange }
  /**
   * How often a kind of event has occurred since the run began, such as `{ elections: 2 }`. `on` limits the count to
   * certain nodes.
   */
  | CountClaim;

/**
 * Claims that a client has received a result for the command `answered`. `on` limits which nodes may have replied. A
 * null `value` means that the key was not set.
 */
interface AnswerClaim {
  readonly answered: string;
  readonly value?: string | null;
  readonly on?: readonly NodeId[];
}

export type CountClaim = {
  readonly [Name in FactCounterName]: { readonly [Key in Name]: CountOrRange } & {
    readonly on?: readonly NodeId[];
  };
}[FactCounterName];

/** Returns the counter that a claim refers to, or null if it has none. */
export function counterNameOf(claim: RunClaim): FactCounterName | null {
  return (
    (Object.keys(FACT_COUNTER_PREDICATES) as FactCounterName[]).find((name) => name in claim) ??
    null
  );
}

export function countFactsForClaim(claim: RunClaim, facts: readonly Fact[]): number {
  const name = counterNameOf(claim);
  const isCounted =
    'answered' in claim ? isMatchingAnswer(claim) : name && FACT_COUNTER_PREDICATES[name];
  if (isCounted === null) return 0;
  const { on } = claim as CountClaim;
  const isAtNodes = (fact: Fact) =>
    on === undefined || ('node' in fact && on.includes(fact.node ?? ''));
  return facts.filter((fact) => isCounted(fact) && isAtNodes(fact)).length;
}

const isMatchingAnswer =
  ({ answered, value }: AnswerClaim) =>
  (fact: Fact): boolean =>
    fact.kind === 'client-answered' &&
    fact.command === answered &&
    'result' in fact.answer &&
    (value === undefined || fact.answer.result === value);

/** True if a claim holds at a moment. `count` is the number of matching facts so far (see `countFactsForClaim`). */
export function claimHolds(
  claim: RunClaim,
  { world, safety, votes }: Moment,
  count: number,
): boolean {
  if ('leader' in claim) {
    const leader = findLeader(world);
    if (leader === null || claim.leader === null) return leader === claim.leader;
    const isNamed = claim.leader === CLAIM_WILDCARD || claim.leader === leader.id;
    return isNamed && isInRange(claim.term, leader.node.currentTerm);
  }
  if ('role' in claim) {
    const { role, term } = claim;
    const predicate = (server: RaftServer) =>
      roleOrStatusOf(server) === role && isInRange(term, server.node.currentTerm);
    return holdsOnNodes(claim.on, world, predicate);
  }
  const indexOf = (server: RaftServer, command: string) =>
    entriesOf(server, safety).findIndex((entry) => entry.command === command) + 1;
  if ('log' in claim)
    return holdsOnNodes(claim.on, world, (server) =>
      logMatches(entriesOf(server, safety), claim.log),
    );
  if ('stored' in claim)
    return holdsOnNodes(claim.on, world, (server) => indexOf(server, claim.stored) > 0);
  if ('lacks' in claim)
    return holdsOnNodes(claim.on, world, (server) => indexOf(server, claim.lacks) === 0);
  if ('committed' in claim) {
    return holdsOnNodes(claim.on, world, (server) => {
      const index = indexOf(server, claim.committed);
      return index > 0 && index <= server.node.commitIndex;
    });
  }
  if ('answered' in claim) return count > 0;
  if ('snapshot' in claim)
    return holdsOnNodes(claim.on, world, ({ node }) => isInRange(claim.snapshot, node.log.start));
  if ('members' in claim)
    return holdsOnNodes(claim.on, world, (server) => hasVoters(server, claim.members));
  if ('violation' in claim) {
    const { violation } = claim;
    return safety.violations.some(
      ({ property }) => violation === CLAIM_WILDCARD || property === violation,
    );
  }
  if ('splitVotes' in claim)
    return isInRange(claim.splitVotes, longestSplitVoteStreak(votes, world));
  const name = counterNameOf(claim) as FactCounterName;
  return isInRange((claim as Record<FactCounterName, CountOrRange>)[name], count);
}

function isInRange(expected: CountOrRange | undefined, value: number): boolean {
  if (expected === undefined) return true;
  return typeof expected === 'number'
    ? value === expected
    : value >= expected[0] && value <= expected[1];
}

/** Checks a condition for all listed nodes, or for enough of them. */
function holdsOnNodes(
  nodes: NodeSelector = 1,
  { servers }: World,
  predicate: (server: RaftServer) => boolean,
): boolean {
  if (typeof nodes === 'number') return servers.filter(predicate).length >= nodes;
  return nodes.every((id) => servers.some((server) => server.id === id && predicate(server)));
}

function logMatches(log: readonly Entry[], expected: readonly (number | string)[]): boolean {
  return (
    log.length === expected.length &&
    log.every(({ term, command }, i) => expected[i] === term || expected[i] === command)
  );
}

/** A node's entries from index 1 on, including those that its snapshot has replaced. */
function entriesOf(
  { node: { log } }: RaftServer,
  { applied }: SafetyCheckerState,
): readonly Entry[] {
  return [...applied.slice(1, log.start).map(({ entry }) => entry), ...log];
}

const votersKey = (all: VoterSets) => all.map((set) => [...new Set(set)].toSorted()).join('+');

function hasVoters({ node }: RaftServer, members: readonly NodeId[] | VoterSets): boolean {
  const { voters } = configurationOf(node);
  return members.every((one) => typeof one === 'string')
    ? votersKey([voters.flat()]) === votersKey([members])
    : votersKey(voters) === votersKey(members);
}

function longestSplitVoteStreak(votes: VoteHistory, world: World): number {
  const nodes = world.servers.length;
  const needed = rulesOf(world).majority(nodes);
  let longest = 0;
  let streak = 0;
  for (const term of votes) {
    streak = areVotesDivided(term, nodes, needed) ? streak + 1 : 0;
    longest = Math.max(longest, streak);
  }
  return longest;
}
