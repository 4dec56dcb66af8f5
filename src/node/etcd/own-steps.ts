import { hasTerm } from '../../external/judge/logs.js';
import { formatConfiguration } from '../../core/raft/configuration.js';
import { configurationOf, lastLogTerm, type RaftNode } from '../../core/raft/node.js';
import { hasQuorum, matchesIn, tallyOf, votersBut, votersOf } from '../../core/raft/quorum.js';
import { figure2 } from '../../core/raft/rules.js';
import type { Account } from './member-steps.js';

/* The steps that a member takes without receiving a message. */

/** A leader has added entries to its log, up to this index. */
export function stores(account: Account, last: number): void {
  const { disk, node } = account;
  if (node.leadership === null || !hasTerm(disk.log, node.log.length, lastLogTerm(node.log)))
    return;
  for (const entry of disk.entries(node.log.length + 1, last)) {
    if (entry.term !== node.currentTerm) return;
    const log = account.node.log.append(entry);
    const commitIndex = committedBy({ ...account.node, log });
    account.take({ event: 'other', state: { log, commitIndex } });
    applies(account);
  }
}

/** A leader commits without a reply if it is the only voter, or if fewer voters are left. */
function committedBy(node: RaftNode): number {
  const { commitIndex, leadership, log, currentTerm } = node;
  if (leadership === null) return commitIndex;
  const matches = matchesIn(votersOf(node).flat(), node);
  return figure2.leaderCommit(
    commitIndex,
    matches,
    figure2.majority(matches.length),
    log,
    currentTerm,
  );
}

/** Applied entries can change the members, and make a snapshot due. */
export function applies(account: Account): void {
  configures(account);
  const { disk, node } = account;
  if (disk.start <= node.log.start || disk.start > node.lastApplied) return;
  const state = { log: node.log.after(disk.snapshotAt(disk.start)) };
  account.take({ event: 'snapshot', state }, { kind: 'compact', index: disk.start });
}

/** Unlike the paper, etcd uses a configuration only once it has applied its entry. */
function configures(account: Account): void {
  const { id, disk, node } = account;
  const { configured } = disk.log.truncate(node.lastApplied);
  if (configured === null) return;
  const { index, configuration } = configured;
  const before = configurationOf(node);
  if (formatConfiguration(configuration) === formatConfiguration(before)) return;
  const how = node.log.has(index) ? 'applied' : 'reported';
  const about = { kind: 'configured', rule: 'members', node: id, how } as const;
  const facts = [{ ...about, index, configuration, before }];
  account.take({ event: 'other', state: configuration, facts });
  const commitIndex = committedBy(account.node);
  if (commitIndex > node.commitIndex) account.take({ event: 'other', state: { commitIndex } });
}

/** D§6.2: a leader that hears from no majority becomes a follower in its own term. */
export function stepsDown(account: Account): void {
  const { id, node, timers } = account;
  if (node.leadership === null) return;
  const within = timers.timing.electionTimeout;
  const { count: heard, needed, size } = tallyOf(node, [id, ...account.heardWithin(within)]);
  const about = { kind: 'stepped-down', rule: 'check-quorum', node: id } as const;
  const fact = { ...about, term: node.currentTerm, heard, clusterSize: size, within };
  // A reply may have arrived since it decided.
  account.take({
    event: 'other',
    state: { role: 'follower' },
    facts: heard < needed ? [fact] : [],
  });
}

/** Unlike the paper, etcd gives up a candidacy as soon as it can no longer win. */
export function givesUp(account: Account): void {
  const { node } = account;
  if (node.candidacy === null) return;
  if (!hasQuorum(votersOf(node), votersBut(node, node.candidacy.refused)))
    account.take({ event: 'other', state: { role: 'follower' } });
}
