import { formatConfiguration } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import {
  configurationOf,
  hasFixedMembers,
  isAsking,
  type Entry,
  type RaftNode,
} from '../../core/raft/node.js';
import { canLead, followersOf, holdersOf, otherVotersOf, tallyOf } from '../../core/raft/quorum.js';
import { objectionTo } from '../../core/raft/rules.js';
import type { Step } from '../traces/trace.js';

/** Changes that the message does not explain, because some implementations act later or on their own. */
export function restOf(should: RaftNode, is: RaftNode, step: Step): readonly RaftFact[] {
  if (step.event === 'start') return [];
  const { id: node, currentTerm: term, log } = is;
  const facts: RaftFact[] = [];
  if (term > should.currentTerm) facts.push(termOf(should, is));
  if (is.leadership !== null && should.leadership === null) {
    const { count, needed, size, joint } = tallyOf(is, should.candidacy?.granted ?? []);
    // With fewer votes than a majority, the others were not recorded.
    const votes = count < needed ? 0 : count;
    const elected = { kind: 'became-leader', rule: 'candidates-2', node, term, votes } as const;
    facts.push({ ...elected, clusterSize: size, ...joint, remembers: false });
  }
  if (is.leadership !== null && log !== should.log) {
    for (let index = Math.max(should.log.length, log.start) + 1; index <= log.length; index++) {
      facts.push(stored(is, index, log.at(index)));
    }
  }
  if (is.commitIndex > Math.max(should.commitIndex, log.start)) facts.push(commitOf(should, is));
  if (!hasFixedMembers(is)) facts.push(...membersOf(should, is));
  return facts;
}

function membersOf(should: RaftNode, is: RaftNode): readonly RaftFact[] {
  const about = { rule: 'members', node: is.id } as const;
  const [before, configuration] = [configurationOf(should), configurationOf(is)];
  const index = is.log.configured?.index ?? 0;
  const how = index > should.log.length && is.leadership !== null ? 'appended' : 'reported';
  const isNew = formatConfiguration(before) !== formatConfiguration(configuration);
  const isOut = should.leadership !== null && is.leadership === null && !canLead(is);
  return [
    ...(isNew
      ? [{ kind: 'configured', ...about, how, index, configuration, before } as const]
      : []),
    ...(isOut ? [{ kind: 'stepped-down', ...about, term: should.currentTerm } as const] : []),
  ];
}

/** A leader sends a snapshot because it has deleted the entry that a follower needs next. */
export function snapshotSent(
  { id: node, leadership, log }: RaftNode,
  { peer: follower, request }: Pick<Step, 'peer' | 'request'>,
): readonly RaftFact[] {
  if (follower === null || request?.path !== '/install_snapshot') return [];
  const nextIndex = leadership?.nextIndex[follower] ?? Infinity;
  const { lastIncludedIndex, lastIncludedTerm } = request.body;
  const sent = { node, follower, nextIndex, lastIncludedIndex, lastIncludedTerm };
  return nextIndex > log.start ? [] : [{ kind: 'snapshot-sent', rule: 'snapshots', ...sent }];
}

/** The reason for a later term: its own election, or a message. */
function termOf(should: RaftNode, is: RaftNode): RaftFact {
  const { id: node, currentTerm: to, candidacy } = is;
  const { currentTerm: from, leadership } = should;
  if (candidacy !== null && !isAsking(is)) {
    const again = isAsking(should) ? 'pre-vote' : 'candidates-4';
    const rule = should.candidacy === null ? 'followers-2' : again;
    const asked = otherVotersOf(is).length;
    return { kind: 'election-started', rule, node, term: to, before: from, waited: 0, asked };
  }
  const role =
    leadership !== null ? 'leader' : should.candidacy === null ? 'follower' : 'candidate';
  return { kind: 'term-adopted', rule: 'all-servers-2', node, from, to, role };
}

function stored(leader: RaftNode, index: number, entry: Entry): RaftFact {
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

function commitOf({ commitIndex: from }: RaftNode, is: RaftNode): RaftFact {
  const { id: node, commitIndex: to, leadership } = is;
  if (leadership === null) {
    return { kind: 'commit-learned', rule: 'append-entries-5', node, from, to, leaderCommit: to };
  }
  const { count: copies, size: clusterSize, joint } = tallyOf(is, holdersOf(is, to));
  const committed = { kind: 'committed', rule: 'leaders-4', node, from, to, copies } as const;
  const despite = objectionTo(is, to, copies);
  const fact = { ...committed, clusterSize, ...joint };
  return despite === null ? fact : { ...fact, despite };
}
