/* Elections whose winner the driver chooses. */
import { termAt, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../../core/raft/quorum.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { hasLeaderStickiness } from '../model-cluster.js';
import type { DrivenRun } from './driven-run.js';

/** A candidate that is behind in its term needs one attempt to learn the term. */
const MAX_ATTEMPTS = 2;

/** The request and the reply of a pre-vote, and then of a vote. */
const HOPS_OF_ELECTION = 4;

const isLeading = ({ world }: DrivenRun, id: NodeId): boolean =>
  world.servers.some((server) => server.id === id && server.node.leadership !== null);

/** Fires a server's election timer, and lets `voters` reply. If it wins, its first AppendEntries stay in flight. */
export function collectVotes(run: DrivenRun, candidate: NodeId, voters: readonly NodeId[]): void {
  const firstNewId = run.world.nextExchangeId;
  run.do({ do: 'time-out', node: candidate });
  for (let hop = 0; hop < HOPS_OF_ELECTION && !isLeading(run, candidate); hop++) {
    for (const { id: exchange, to } of run.messages)
      if (exchange >= firstNewId && voters.includes(to)) run.do({ do: 'deliver', exchange });
  }
}

/** Tries to make a server the leader with the votes of `voters`. */
export function electServer(run: DrivenRun, candidate: NodeId, voters: readonly NodeId[]): void {
  // A sticky server supports a candidate only after it has given up on the leader itself.
  if (hasLeaderStickiness(rulesOf(run.world, candidate))) {
    for (const { id, node } of run.world.servers)
      if (voters.includes(id) && node.leaderHeardAt != null) run.do({ do: 'time-out', node: id });
  }
  for (let i = 0; i < MAX_ATTEMPTS && !isLeading(run, candidate); i++)
    collectVotes(run, candidate, voters);
}

/**
 * Holds elections among the servers that lack the last committed entry, if they are a majority. Such a state violates
 * no property yet, and the next heartbeat would usually repair it.
 */
export function electServerWithoutCommittedEntry(run: DrivenRun): void {
  const nodes = run.world.servers.map(({ node }) => node);
  const { commitIndex, log: committed } = nodes.reduce((a, b) =>
    b.commitIndex > a.commitIndex ? b : a,
  );
  if (commitIndex < committed.start || commitIndex > committed.length) return;
  const lacksEntry = ({ log }: RaftNode): boolean =>
    log.has(commitIndex)
      ? termAt(log, commitIndex) !== termAt(committed, commitIndex)
      : log.length < commitIndex;
  const lacking = nodes.filter(lacksEntry);
  const ids = lacking.map(({ id }) => id);
  for (const node of lacking) {
    const rules = rulesOf(run.world, node.id);
    if (!hasQuorum(voterSetsOf(node, rules), ids, rules)) continue;
    // A replaced leader has no election timer until it restarts.
    if (isLeading(run, node.id)) run.reboot(node.id);
    electServer(run, node.id, ids);
  }
}
