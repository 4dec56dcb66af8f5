import { logHasTermAt } from '../../external/judge/log-helpers.js';
import { formatConfiguration } from '../../core/raft/configuration.js';
import { configurationOf, lastLogTerm, type RaftNode } from '../../core/raft/node.js';
import {
  hasQuorum,
  matchIndexesOf,
  tallyQuorum,
  votersExcept,
  voterSetsOf,
} from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import type { EtcdMemberTracker } from './member-tracker.js';

/* The steps that a member takes without receiving a message. */

/** Reports the entries that a leader has appended to its log, up to index `last`. */
export function reportStoredEntries(tracker: EtcdMemberTracker, last: number): void {
  const { disk, node } = tracker;
  if (node.leadership === null || !logHasTermAt(disk.log, node.log.length, lastLogTerm(node.log)))
    return;
  for (const entry of disk.entries(node.log.length + 1, last)) {
    if (entry.term !== node.currentTerm) return;
    const log = tracker.node.log.append(entry);
    const commitIndex = commitIndexWithoutReply({ ...tracker.node, log });
    tracker.recordStep({ event: 'other', state: { log, commitIndex } });
    reportAppliedEntries(tracker);
  }
}

/**
 * Returns the commit index that a leader reaches without a new reply. It can advance if the leader is the only voter,
 * or if voters were removed.
 */
function commitIndexWithoutReply(node: RaftNode): number {
  const { commitIndex, leadership, log, currentTerm } = node;
  if (leadership === null) return commitIndex;
  const matches = matchIndexesOf(voterSetsOf(node).flat(), node);
  return FIGURE_2_RULES.leaderCommit(
    commitIndex,
    matches,
    FIGURE_2_RULES.majority(matches.length),
    log,
    currentTerm,
  );
}

/** Reports the effects of newly applied entries: a membership change or a snapshot. */
export function reportAppliedEntries(tracker: EtcdMemberTracker): void {
  reportConfigurationChange(tracker);
  const { disk, node } = tracker;
  if (disk.start <= node.log.start || disk.start > node.lastApplied) return;
  const state = { log: node.log.withSnapshot(disk.snapshotAt(disk.start)) };
  tracker.recordStep({ event: 'snapshot', state }, { kind: 'compact', index: disk.start });
}

/**
 * Reports a change of the member's configuration. Unlike the paper, etcd uses a configuration only once it has applied
 * its entry.
 */
function reportConfigurationChange(tracker: EtcdMemberTracker): void {
  const { id, disk, node } = tracker;
  const { configured } = disk.log.truncate(node.lastApplied);
  if (configured === null) return;
  const { index, configuration } = configured;
  const before = configurationOf(node);
  if (formatConfiguration(configuration) === formatConfiguration(before)) return;
  const how = node.log.has(index) ? 'applied' : 'reported';
  const common = { kind: 'configured', rule: 'members', node: id, how } as const;
  const facts = [{ ...common, index, configuration, before }];
  tracker.recordStep({ event: 'other', state: configuration, facts });
  const commitIndex = commitIndexWithoutReply(tracker.node);
  if (commitIndex > node.commitIndex)
    tracker.recordStep({ event: 'other', state: { commitIndex } });
}

/** Reports that a leader became a follower in its own term, because it heard from no majority (D§6.2). */
export function reportStepDown(tracker: EtcdMemberTracker): void {
  const { id, node, timers } = tracker;
  if (node.leadership === null) return;
  const within = timers.timing.electionTimeout;
  const { count: heard, needed, size } = tallyQuorum(node, [id, ...tracker.heardWithin(within)]);
  const common = { kind: 'stepped-down', rule: 'check-quorum', node: id } as const;
  const fact = { ...common, term: node.currentTerm, heard, clusterSize: size, within };
  // Omit the reason if we count a majority, because a reply may have arrived after etcd made its decision.
  tracker.recordStep({
    event: 'other',
    state: { role: 'follower' },
    facts: heard < needed ? [fact] : [],
  });
}

/** Reports that a candidate became a follower if it can no longer win. etcd does this at once, unlike the paper. */
export function reportLostElection(tracker: EtcdMemberTracker): void {
  const { node } = tracker;
  if (node.candidacy === null) return;
  if (!hasQuorum(voterSetsOf(node), votersExcept(node, node.candidacy.refused)))
    tracker.recordStep({ event: 'other', state: { role: 'follower' } });
}
