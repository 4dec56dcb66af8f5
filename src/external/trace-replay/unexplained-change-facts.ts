import { formatConfiguration } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import {
  configurationOf,
  hasFixedMembers,
  isPreCandidate,
  roleOf,
  type Entry,
  type RaftNode,
} from '../../core/raft/node.js';
import {
  canLead,
  followersOf,
  nodesWithEntry,
  otherVotersOf,
  tallyQuorum,
} from '../../core/raft/quorum.js';
import { whyNotCommittable } from '../../core/raft/reports/commit.js';
import type { TraceStep } from '../traces/trace.js';

/**
 * Returns facts for state changes that the step's message does not explain, because some implementations act later or
 * on their own.
 */
export function factsForUnexplainedChanges(
  expected: RaftNode,
  actual: RaftNode,
  step: TraceStep,
): readonly RaftFact[] {
  if (step.event === 'start') return [];
  const { id: node, currentTerm: term, log } = actual;
  const facts: RaftFact[] = [];
  if (term > expected.currentTerm) facts.push(newTermFact(expected, actual));
  if (actual.leadership !== null && expected.leadership === null) {
    const { count, needed, size, joint } = tallyQuorum(actual, expected.candidacy?.granted ?? []);
    // Report 0 votes if fewer than a majority are known, because the remaining votes were not recorded.
    const votes = count < needed ? 0 : count;
    const elected = { kind: 'became-leader', rule: 'candidates-2', node, term, votes } as const;
    facts.push({ ...elected, clusterSize: size, ...joint, remembers: false });
  }
  if (actual.leadership !== null && log !== expected.log) {
    const firstNew = Math.max(expected.log.length, log.start, step.state.unknownUpTo) + 1;
    for (let index = firstNew; index <= log.length; index++) {
      facts.push(entryStoredFact(actual, index, log.at(index)));
    }
  }
  if (actual.commitIndex > Math.max(expected.commitIndex, log.start))
    facts.push(commitFact(expected, actual));
  if (!hasFixedMembers(actual)) facts.push(...membershipFacts(expected, actual));
  return facts;
}

function membershipFacts(expected: RaftNode, actual: RaftNode): readonly RaftFact[] {
  const common = { rule: 'members', node: actual.id } as const;
  const [before, configuration] = [configurationOf(expected), configurationOf(actual)];
  const index = actual.log.configured?.index ?? 0;
  const how = index > expected.log.length && actual.leadership !== null ? 'appended' : 'reported';
  const isNew = formatConfiguration(before) !== formatConfiguration(configuration);
  const isRemoved = expected.leadership !== null && actual.leadership === null && !canLead(actual);
  const facts: RaftFact[] = [];
  if (isNew) facts.push({ kind: 'configured', ...common, how, index, configuration, before });
  if (isRemoved) facts.push({ kind: 'stepped-down', ...common, term: expected.currentTerm });
  return facts;
}

/**
 * Returns a `snapshot-sent` fact if the step sends InstallSnapshot. The fact has a nextIndex only if the leader's known
 * snapshot covers that index. This may not be so, because etcd since 3.6 also takes snapshots that it keeps only in
 * memory.
 */
export function snapshotSentFacts(
  { id: node, leadership, log }: RaftNode,
  { peer: follower, request }: Pick<TraceStep, 'peer' | 'request'>,
): readonly RaftFact[] {
  if (follower === null || request?.path !== '/install_snapshot') return [];
  const needed = leadership?.nextIndex[follower] ?? Infinity;
  const nextIndex = needed > log.start ? null : needed;
  const { lastIncludedIndex, lastIncludedTerm } = request.body;
  const sent = { node, follower, nextIndex, lastIncludedIndex, lastIncludedTerm };
  return [{ kind: 'snapshot-sent', rule: 'snapshots', ...sent }];
}

/** Returns the fact that explains a higher term: the server started an election, or adopted the term. */
function newTermFact(expected: RaftNode, actual: RaftNode): RaftFact {
  const { id: node, currentTerm: to, candidacy } = actual;
  const { currentTerm: from } = expected;
  if (candidacy !== null && !isPreCandidate(actual)) {
    const retryRule = isPreCandidate(expected) ? 'pre-vote' : 'candidates-4';
    const rule = expected.candidacy === null ? 'followers-2' : retryRule;
    const asked = otherVotersOf(actual).length;
    return { kind: 'election-started', rule, node, term: to, before: from, waited: 0, asked };
  }
  return { kind: 'term-adopted', rule: 'all-servers-2', node, from, to, role: roleOf(expected) };
}

function entryStoredFact(leader: RaftNode, index: number, entry: Entry): RaftFact {
  const { term, command } = entry;
  const others = followersOf(leader).length;
  return {
    kind: 'entry-stored',
    rule: entry.configuration === undefined ? 'leaders-2' : 'members',
    node: leader.id,
    index,
    term,
    command,
    sent: others,
    others,
  };
}

function commitFact({ commitIndex: from }: RaftNode, actual: RaftNode): RaftFact {
  const { id: node, commitIndex: to, leadership } = actual;
  if (leadership === null) {
    return { kind: 'commit-learned', rule: 'append-entries-5', node, from, to, leaderCommit: to };
  }
  const holders = nodesWithEntry(actual, to);
  const { count: copies, size: clusterSize, joint } = tallyQuorum(actual, holders);
  const committed = { kind: 'committed', rule: 'leaders-4', node, from, to, copies } as const;
  const despite = whyNotCommittable(actual, to, copies);
  const fact = { ...committed, clusterSize, ...joint };
  return despite === null ? fact : { ...fact, despite };
}
