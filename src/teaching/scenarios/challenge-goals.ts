import type { Moment } from '../../core/history/moment.js';
import { countBallotsByCandidate, type TermVotes } from '../../core/history/vote-history.js';
import { roleOf, type Entry, type NodeId } from '../../core/raft/node.js';
import { findServer, rulesOf, type World } from '../../core/simulation/world.js';
import { FACT_COUNTER_PREDICATES } from './claim.js';
import type { Goal, GoalInCode } from './expectation.js';
import { expectationsFromMetadata } from './load-scenario.js';
import type { RunDescription } from './run-description.js';
import { isBuiltInChallenge, type ChallengeName } from './challenge-names.js';

/** The goals of a challenge. A link cannot replace those of a built-in challenge. */
export function goalsOfChallenge(description: RunDescription): readonly Goal[] {
  const { name } = description;
  return isBuiltInChallenge(name) ? CHALLENGE_GOALS[name] : expectationsFromMetadata(description);
}

const inOrder = (...conditions: readonly GoalInCode['isReached'][]): readonly Goal[] =>
  conditions.map((isReached) => ({ next: true, isReached }));

/** What each built-in challenge asks for. Keep these in step with the texts in `challengeDescriptions`. */
export const CHALLENGE_GOALS: Readonly<Record<ChallengeName, readonly Goal[]>> = {
  'two-leaders': inOrder(({ world }) => new Set(termsOfLeaders(world)).size >= 2),
  'three-splits': inOrder(hasThreeSplitVotesInARow),
  'lost-write': [{ next: true, deletions: [1, Infinity] }],
  'lost-and-found': [
    { next: true, acknowledged: [2, Infinity] },
    { next: true, isReached: wipesFollower },
    { next: true, stored: 'SET x = 1', on: 3 },
  ],
  'term-ten': [{ next: true, role: 'leader', term: [10, Infinity] }],
  // The term identifies the entry, because a student can send the same command again.
  'make-figure-8': inOrder(
    isOnThreeServers(2),
    ({ world }) => countLogsWith(world, ({ term }) => term === 2) === 0,
  ),
  'own-fault': inOrder(({ world }) =>
    world.event.facts.some(
      (fact) => fact.kind === 'panicked' && fact.cause?.during === 'consistency-check',
    ),
  ),
  'two-in-one-term': [{ next: true, violation: 'election-safety' }],
  'missing-entry': [{ next: true, violation: 'leader-completeness' }],
  'two-answers': [{ next: true, violation: 'state-machine-safety' }],
  'change-the-members': [
    { next: true, changes: [1, Infinity] },
    { next: true, violation: 'election-safety' },
  ],
  'crash-the-most': inOrder(
    ({ world }) =>
      world.event.facts.some(FACT_COUNTER_PREDICATES.acknowledged) && countCrashed(world) >= 2,
  ),
  'split-in-two': inOrder(hasSplitBetweenTwo),
  'stored-not-applied': inOrder(
    crashesBeforeApplying,
    ({ world }) => world.servers.filter(({ node }) => node.lastApplied > 0).length >= 2,
  ),
  'leader-without-write': inOrder(({ world }) =>
    world.servers.some(
      ({ node }) => roleOf(node) === 'leader' && ![...node.log].some(isSecondWrite),
    ),
  ),
  'delete-two': inOrder(({ world }) => countDeletedEntries(world, 'S1') === 2),
  'forgotten-vote': inOrder(({ world }) =>
    world.servers.some(
      ({ id, node }) => id !== 'S1' && roleOf(node) === 'leader' && node.currentTerm === 1,
    ),
  ),
  'replace-a-write': inOrder(
    ({ world }, before) =>
      world.event.facts.some(({ kind }) => kind === 'entries-deleted') &&
      countLogsWith(before.world, isSecondWrite) > 0 &&
      countLogsWith(world, isSecondWrite) === 0,
  ),
  'vote-twice': inOrder(
    ({ world }) => termsOfLeaders(world).filter((term) => term === 1).length >= 2,
  ),
  'majority-not-enough': inOrder(isOnThreeServers(2), isOnThreeServers(3)),
};

export const isSecondWrite = ({ command }: Entry): boolean => command === 'SET x = 2';

function isOnThreeServers(entryTerm: number): GoalInCode['isReached'] {
  return ({ world }) => countLogsWith(world, ({ term }) => term === entryTerm) >= 3;
}

export const countCrashed = ({ servers }: World): number =>
  servers.filter(({ status }) => status === 'down').length;

/** Returns the number of entries that a server deleted in the last event, because they conflicted with a leader's. */
export function countDeletedEntries({ event }: World, id: NodeId): number {
  const deletion = event.facts.find((fact) => fact.kind === 'entries-deleted');
  return deletion?.node === id ? deletion.to - deletion.from + 1 : 0;
}

/** True if the event crashes a server that has stored its first entry, but not applied it. */
function crashesBeforeApplying({ world }: Moment, before: Moment): boolean {
  return before.world.servers.some(
    ({ id, status, node }) =>
      status !== 'down' &&
      node.log.has(1) &&
      node.lastApplied === 0 &&
      findServer(world, id)?.status === 'down',
  );
}

/** True if exactly two candidates have split a vote, and their requests have arrived. */
function hasSplitBetweenTwo({ votes, world }: Moment): boolean {
  if (world.exchanges.some(({ path, phase }) => path === '/request_vote' && phase === 'request'))
    return false;
  return [...votes].some(
    (election) =>
      countBallotsByCandidate(election.ballots).size === 2 && hasEndedSplit(election, world),
  );
}

function termsOfLeaders({ servers }: World): readonly number[] {
  return servers
    .filter(({ status, node }) => status !== 'down' && roleOf(node) === 'leader')
    .map(({ node }) => node.currentTerm);
}

export function countLogsWith({ servers }: World, isWanted: (entry: Entry) => boolean): number {
  return servers.filter(({ node }) => [...node.log].some(isWanted)).length;
}

/** True if the event wipes a follower's disk. A crashed server counts, because it restarts as a follower. */
function wipesFollower({ world }: Moment, before: Moment): boolean {
  return world.event.facts.some((fact) => {
    const server = fact.kind === 'wiped' ? findServer(before.world, fact.node) : undefined;
    // A server in term 0 has nothing to lose.
    if (server === undefined || server.node.currentTerm === 0) return false;
    return server.status === 'down' || roleOf(server.node) === 'follower';
  });
}

function hasThreeSplitVotesInARow({ votes, world }: Moment): boolean {
  let streak = 0;
  for (const election of votes) {
    streak = hasEndedSplit(election, world) ? streak + 1 : 0;
    if (streak === 3) return true;
  }
  return false;
}

/** True if several candidates shared the votes, and they have all given up or the running servers can elect none. */
function hasEndedSplit(election: TermVotes, world: World): boolean {
  const { servers } = world;
  const needed = rulesOf(world).majority(servers.length);
  const granted = election.ballots.filter(({ state }) => state !== 'refused');
  const counts = countBallotsByCandidate(granted);
  const mostVotes = Math.max(...counts.values());
  if (counts.size < 2 || mostVotes >= needed) return false;
  const isOver = !servers.some(
    ({ status, node }) =>
      status !== 'down' && roleOf(node) === 'candidate' && node.currentTerm === election.term,
  );
  const undecided = servers.filter(
    ({ id, status }) => status === 'up' && !granted.some(({ voter }) => voter === id),
  );
  return isOver || mostVotes + undecided.length < needed;
}
