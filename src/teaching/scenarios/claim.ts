import type { Moment } from '../../core/history/moment.js';
import { isSplit } from '../../core/history/split-vote.js';
import type { Votes } from '../../core/history/votes.js';
import type { Voters } from '../../core/raft/configuration.js';
import { configurationOf, type Entry, type NodeId } from '../../core/raft/node.js';
import type { Property, Safety } from '../../core/safety/safety.js';
import { standingOf, type Server, type Standing } from '../../core/server/server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { leaderOf, rulesOf, type World } from '../../core/simulation/world.js';

/** An exact count or an inclusive range. */
export type Amount = number | readonly [least: number, most: number];

/** All of these nodes, or at least this number of any nodes. Default: at least one. */
export type On = readonly NodeId[] | number;

/** Any node, or any property. */
export const ANY = 'any';

/** Things that can be counted in a run. */
export type Count =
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
export const counted: Readonly<Record<Count, (fact: Fact) => boolean>> = {
  elections: (fact: Fact) => fact.kind === 'election-started',
  wins: (fact: Fact) => fact.kind === 'became-leader',
  depositions: (fact: Fact) => fact.kind === 'term-adopted' && fact.role === 'leader',
  votesRefused: (fact: Fact) => fact.kind === 'vote-refused',
  refusals: (fact: Fact) => fact.kind === 'append-refused',
  deletions: (fact: Fact) => fact.kind === 'entries-deleted',
  acknowledged: (fact: Fact) => fact.kind === 'client-answered' && 'index' in fact.answer,
  /** Includes requests whose result is unknown to the client. */
  unacknowledged: (fact: Fact) => fact.kind === 'client-answered' && !('index' in fact.answer),
  panics: (fact: Fact) => fact.kind === 'panicked',
  changes: (fact: Fact) => fact.kind === 'configured' && fact.how === 'appended',
  changesRefused: (fact: Fact) => fact.kind === 'configuration-refused',
};

/** A statement about a moment of a run, named by its first field. Commands are in log form: `SET x = 5`. */
export type Claim =
  /** This node leads the highest term; `any`: there is a leader; null: there is none. */
  | { readonly leader: NodeId | null; readonly term?: Amount }
  /** Several leaders at once have different terms. */
  | { readonly role: Standing; readonly on?: On; readonly term?: Amount }
  /** The exact log, each entry given by its term or command. */
  | { readonly log: readonly (number | string)[]; readonly on?: On }
  /** The log contains this command. */
  | { readonly stored: string; readonly on?: On }
  /** The log does not contain this command. */
  | { readonly lacks: string; readonly on?: On }
  /** The node knows that this command is committed. */
  | { readonly committed: string; readonly on?: On }
  | AnswerClaim
  /** The snapshot's `lastIncludedIndex`; 0 if there is none. */
  | { readonly snapshot: Amount; readonly on?: On }
  /**
   * The voters in the node's configuration, in any order. Two lists are the old and the new voters of a joint
   * configuration; one list also matches their union.
   */
  | { readonly members: readonly NodeId[] | Voters; readonly on?: On }
  /** This property has been broken; `any`: at least one has. */
  | { readonly violation: Property | typeof ANY }
  /** The longest series of consecutive split votes. */
  | { readonly splitVotes: Amount }
  /** The number of such events since the run began, at these nodes or at all. */
  | CountClaim;

/** A client of these nodes, or of any, has got a result for this command. A null `value` means that the key had none. */
interface AnswerClaim {
  readonly answered: string;
  readonly value?: string | null;
  readonly on?: readonly NodeId[];
}

export type CountClaim = {
  readonly [Name in Count]: { readonly [Key in Name]: Amount } & {
    readonly on?: readonly NodeId[];
  };
}[Count];

/** Null if the claim is only about the current moment. */
export function countOf(claim: Claim): Count | null {
  return (Object.keys(counted) as Count[]).find((name) => name in claim) ?? null;
}

export function countedIn(claim: Claim, facts: readonly Fact[]): number {
  const name = countOf(claim);
  const counts = 'answered' in claim ? answers(claim) : name && counted[name];
  if (counts === null) return 0;
  const { on } = claim as CountClaim;
  const here = (fact: Fact) => on === undefined || ('node' in fact && on.includes(fact.node ?? ''));
  return facts.filter((fact) => counts(fact) && here(fact)).length;
}

const answers =
  ({ answered, value }: AnswerClaim) =>
  (fact: Fact): boolean =>
    fact.kind === 'client-answered' &&
    fact.command === answered &&
    'result' in fact.answer &&
    (value === undefined || fact.answer.result === value);

/** Checks a claim at a moment, at which its count has reached `count`. */
export function holds(claim: Claim, { world, safety, votes }: Moment, count: number): boolean {
  if ('leader' in claim) {
    const leader = leaderOf(world);
    if (leader === null || claim.leader === null) return leader === claim.leader;
    const isMeant = claim.leader === ANY || claim.leader === leader.id;
    return isMeant && amounts(claim.term, leader.node.currentTerm);
  }
  if ('role' in claim) {
    const { role, term } = claim;
    const isSo = (one: Server) => standingOf(one) === role && amounts(term, one.node.currentTerm);
    return on(claim.on, world, isSo);
  }
  const indexOf = (one: Server, command: string) =>
    entriesOf(one, safety).findIndex((entry) => entry.command === command) + 1;
  if ('log' in claim) return on(claim.on, world, (one) => isLog(entriesOf(one, safety), claim.log));
  if ('stored' in claim) return on(claim.on, world, (one) => indexOf(one, claim.stored) > 0);
  if ('lacks' in claim) return on(claim.on, world, (one) => indexOf(one, claim.lacks) === 0);
  if ('committed' in claim) {
    return on(claim.on, world, (one) => {
      const index = indexOf(one, claim.committed);
      return index > 0 && index <= one.node.commitIndex;
    });
  }
  if ('answered' in claim) return count > 0;
  if ('snapshot' in claim)
    return on(claim.on, world, ({ node }) => amounts(claim.snapshot, node.log.start));
  if ('members' in claim) return on(claim.on, world, (one) => goesBy(one, claim.members));
  if ('violation' in claim) {
    const { violation } = claim;
    return safety.violations.some(({ property }) => violation === ANY || property === violation);
  }
  if ('splitVotes' in claim) return amounts(claim.splitVotes, longestSplit(votes, world));
  return amounts((claim as Record<Count, Amount>)[countOf(claim) as Count], count);
}

function amounts(wanted: Amount | undefined, is: number): boolean {
  if (wanted === undefined) return true;
  return typeof wanted === 'number' ? is === wanted : is >= wanted[0] && is <= wanted[1];
}

/** Checks a condition for all listed nodes, or for enough of them. */
function on(nodes: On = 1, { servers }: World, isSo: (server: Server) => boolean): boolean {
  if (typeof nodes === 'number') return servers.filter(isSo).length >= nodes;
  return nodes.every((id) => servers.some((server) => server.id === id && isSo(server)));
}

function isLog(log: readonly Entry[], wanted: readonly (number | string)[]): boolean {
  return (
    log.length === wanted.length &&
    log.every(({ term, command }, i) => wanted[i] === term || wanted[i] === command)
  );
}

/** A node's entries from index 1 on, including those that its snapshot has replaced. */
function entriesOf({ node: { log } }: Server, { applied }: Safety): readonly Entry[] {
  return [...applied.slice(1, log.start).map(({ entry }) => entry), ...log];
}

const inOrder = (all: Voters) => all.map((set) => [...new Set(set)].toSorted()).join('+');

function goesBy({ node }: Server, members: readonly NodeId[] | Voters): boolean {
  const { voters } = configurationOf(node);
  return members.every((one) => typeof one === 'string')
    ? inOrder([voters.flat()]) === inOrder([members])
    : inOrder(voters) === inOrder(members);
}

function longestSplit(votes: Votes, world: World): number {
  const nodes = world.servers.length;
  const needed = rulesOf(world).majority(nodes);
  let longest = 0;
  let row = 0;
  for (const term of votes) {
    row = isSplit(term, nodes, needed) ? row + 1 : 0;
    longest = Math.max(longest, row);
  }
  return longest;
}
