import type { BugName } from '../../../core/edits/bugs.js';
import type { Entry, NodeId, RaftNode } from '../../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import { findDiskLosses, type DiskLoss } from '../../../core/server/raft-server.js';
import type { FactOfKind } from '../../../core/simulation/facts.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { findReceivedExchange } from '../find-exchange-of-event.js';
import { entryOrNullAt } from '../log-lookup.js';
import type { LeaseBreakingTimeout } from './lease-breaking-timeouts.js';

/** A step that can affect a safety property, with the values needed to explain it. */
export type EvidenceStep =
  | { readonly kind: 'bug'; readonly mistake: BugName; readonly node: NodeId | null }
  | {
      readonly kind: 'vote';
      readonly node: NodeId;
      readonly candidate: NodeId;
      readonly term: number;
      /** The candidate that this node had already voted for in this term, or null. */
      readonly before: NodeId | null;
    }
  | {
      readonly kind: 'leader';
      readonly node: NodeId;
      readonly term: number;
      /** The number of counted votes, and the number of nodes that gave them. */
      readonly votes: number;
      readonly voters: number;
      readonly nodes: number;
      /**
       * The original `became-leader` fact, which records how the leader counted its votes. Present only in clusters
       * whose membership can change.
       */
      readonly fact?: FactOfKind<'became-leader'>;
    }
  /** A forced or shortened election timeout that broke the lease of `leader`. */
  | (Omit<LeaseBreakingTimeout, 'at' | 'event'> & { readonly kind: 'timeout' })
  | { readonly kind: 'crash'; readonly node: NodeId; readonly loses: readonly DiskLoss[] }
  | {
      readonly kind: 'restart';
      readonly node: NodeId;
      readonly term: number;
      readonly votedFor: NodeId | null;
      /** The lastIncludedIndex on its disk, or 0, and the number of entries after it. */
      readonly snapshot: number;
      readonly entries: number;
    }
  | (NodeAndIndex & { readonly kind: 'snapshot' })
  | (NodeAndIndex & {
      readonly kind: 'answer';
      readonly command: string;
      readonly result: string | null;
    })
  /** A step of a capability, which its fact describes. */
  | {
      readonly kind: 'capability';
      readonly node: NodeId;
      readonly fact: FactOfKind<
        | 'committed'
        | 'configured'
        | 'snapshot-installed'
        | 'timeout-now-sent'
        | 'read-confirmed'
        | 'read-by-lease'
      >;
    }
  /** An entry is added to a log; `instead` is the entry that it replaces. */
  | (NodeAndIndex & {
      readonly kind: 'entry';
      readonly entry: Entry;
      readonly instead: Entry | null;
    })
  /** An entry stays in a log, although the entry before it has been replaced. */
  | (NodeAndIndex & { readonly kind: 'kept'; readonly entry: Entry })
  /** An entry is removed from a log. */
  | (NodeAndIndex & { readonly kind: 'loss'; readonly entry: Entry })
  /** A leader commits an entry. The number of nodes that have it is included. */
  | (NodeAndIndex & {
      readonly kind: 'commit';
      readonly entry: Entry;
      readonly copies: number;
      readonly nodes: number;
      readonly fact?: FactOfKind<'committed'>;
    })
  /** A follower commits and applies `index`. `entry` is null if the follower's log has no entry there. */
  | (NodeAndIndex & { readonly kind: 'apply'; readonly entry: Entry | null });

export interface NodeAndIndex {
  readonly node: NodeId;
  readonly index: number;
}

/** A node becomes the leader. Counted votes can be invalid, so the actual voters are included. */
export function electionWonEvidenceStep(
  fact: FactOfKind<'became-leader'>,
  before: World,
  after: World,
): EvidenceStep {
  const { node, term, votes, clusterSize: nodes } = fact;
  const lastVoter = findReceivedExchange(before, after)?.to ?? node;
  const counted = findServer(before, node)?.node.candidacy?.granted ?? [];
  const voters = new Set(lastVoter === node ? [node] : [node, ...counted, lastVoter]);
  return {
    kind: 'leader',
    node,
    term,
    votes,
    voters: voters.size,
    nodes,
    ...(fact.ofVoters && { fact }),
  };
}

/** Builds the step for a crash, with any persistent state that it lost. Correct Raft loses none. */
export function crashEvidenceStep(node: NodeId, before: World, after: World): EvidenceStep {
  const previous = findServer(before, node)?.node;
  const current = findServer(after, node)?.node;
  const loses =
    previous === undefined || current === undefined ? [] : findDiskLosses(previous, current);
  return { kind: 'crash', node, loses };
}

/** True if a crash lost the whole log or its newest entries. */
export function crashLosesEntries({ loses }: Extract<EvidenceStep, { kind: 'crash' }>): boolean {
  return loses.some((lost) => lost === 'log' || typeof lost === 'object');
}

/** True if a node won or committed without the majorities that it needed. */
export function stepLacksMajority(
  step: Extract<EvidenceStep, { kind: 'leader' | 'commit' }>,
): boolean {
  if (step.fact !== undefined) return step.fact.despite === 'too-few';
  return (step.kind === 'leader' ? step.voters : step.copies) < FIGURE_2_RULES.majority(step.nodes);
}

export function restartEvidenceStep(node: NodeId, after: World): EvidenceStep {
  const current = findServer(after, node)?.node;
  return {
    kind: 'restart',
    node,
    term: current?.currentTerm ?? 0,
    votedFor: current?.votedFor ?? null,
    snapshot: current?.log.start ?? 0,
    entries: current === undefined ? 0 : current.log.length - current.log.start,
  };
}

/** The steps of an event at one index: storing, losing, committing and applying an entry. */
export function entryEvidenceStepsAt(
  index: number,
  before: World,
  after: World,
): readonly EvidenceStep[] {
  return after.servers.flatMap((server, i) => {
    const previous = before.servers[i];
    if (previous === server || previous === undefined) return [];
    return entryStepsOfNode(index, previous.node, server.node, after);
  });
}

/** Returns a step for each node that keeps its entry at an index while it replaces the entry before it. */
export function keptEntryEvidenceSteps(
  index: number,
  before: World,
  after: World,
): readonly EvidenceStep[] {
  return after.servers.flatMap(({ id: node, node: { log } }, i): EvidenceStep[] => {
    const oldLog = before.servers[i]?.node.log ?? log;
    const isUnchangedAt = (at: number): boolean =>
      isSameEntry(entryOrNullAt(oldLog, at), entryOrNullAt(log, at));
    const isKept = log.has(index - 1) && log.has(index) && isUnchangedAt(index);
    return isKept && !isUnchangedAt(index - 1)
      ? [{ kind: 'kept', node, index, entry: log.at(index) }]
      : [];
  });
}

function entryStepsOfNode(
  index: number,
  previous: RaftNode,
  current: RaftNode,
  after: World,
): readonly EvidenceStep[] {
  const at = { node: current.id, index };
  const instead = entryOrNullAt(previous.log, index);
  const entry = entryOrNullAt(current.log, index);
  const steps: EvidenceStep[] = [];
  if (entry !== null && !isSameEntry(entry, instead)) {
    steps.push({ kind: 'entry', ...at, entry, instead });
  } else if (entry === null && instead !== null && index > current.log.start) {
    steps.push({ kind: 'loss', ...at, entry: instead });
  }
  const wasCommitted = index <= Math.max(previous.commitIndex, current.log.start);
  if (wasCommitted || index > current.commitIndex) return steps;
  const fact = after.event.facts
    .filter((one) => one.kind === 'committed')
    .find(({ to }) => to >= index);
  const isLeader = current.leadership !== null || fact !== undefined;
  if (!isLeader || entry === null) return [...steps, { kind: 'apply', ...at, entry }];
  const holders = after.servers.filter(
    ({ node }) => index <= node.log.start || isSameEntry(entryOrNullAt(node.log, index), entry),
  );
  const counts = { copies: holders.length, nodes: after.servers.length };
  return [...steps, { kind: 'commit', ...at, entry, ...counts, ...(fact?.ofVoters && { fact }) }];
}

function isSameEntry(a: Entry | null, b: Entry | null): boolean {
  return a === b || (a?.term === b?.term && a?.command === b?.command);
}
