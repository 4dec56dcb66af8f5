import type { MistakeName } from '../../core/edits/bugs.js';
import type { Entry, NodeId, RaftNode } from '../../core/raft/node.js';
import { figure2 } from '../../core/raft/rules.js';
import { lostSince, type Lost } from '../../core/server/server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf, type World } from '../../core/simulation/world.js';
import { entryAt } from './entries.js';

/** A step that can affect a safety property, with the values needed to explain it. */
export type Step =
  | { readonly kind: 'mistake'; readonly mistake: MistakeName; readonly node: NodeId | null }
  | {
      readonly kind: 'vote';
      readonly node: NodeId;
      readonly candidate: NodeId;
      readonly term: number;
      /** Its previous vote in this term. */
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
      /** Its own count, if the members can change. */
      readonly fact?: Of<'became-leader'>;
    }
  | { readonly kind: 'end'; readonly node: NodeId; readonly loses: readonly Lost[] }
  | {
      readonly kind: 'restart';
      readonly node: NodeId;
      readonly term: number;
      readonly votedFor: NodeId | null;
      /** The lastIncludedIndex on its disk, or 0, and the number of entries after it. */
      readonly snapshot: number;
      readonly entries: number;
    }
  | (At & { readonly kind: 'snapshot' })
  | (At & { readonly kind: 'answer'; readonly command: string; readonly result: string | null })
  /** A step of a capability, which its fact describes. */
  | {
      readonly kind: 'beyond';
      readonly node: NodeId;
      readonly fact: Of<
        | 'committed'
        | 'configured'
        | 'snapshot-installed'
        | 'timeout-now-sent'
        | 'read-confirmed'
        | 'read-by-lease'
      >;
    }
  /** An entry is added to a log; `instead` is the entry that it replaces. */
  | (At & { readonly kind: 'entry'; readonly entry: Entry; readonly instead: Entry | null })
  /** An entry is removed from a log. */
  | (At & { readonly kind: 'loss'; readonly entry: Entry })
  /** A leader commits an entry. The number of nodes that have it is included. */
  | (At & {
      readonly kind: 'commit';
      readonly entry: Entry;
      readonly copies: number;
      readonly nodes: number;
      readonly fact?: Of<'committed'>;
    })
  /** A follower commits and applies an entry; null if it has none. */
  | (At & { readonly kind: 'apply'; readonly entry: Entry | null });

export interface At {
  readonly node: NodeId;
  readonly index: number;
}

type Of<K extends Fact['kind']> = Extract<Fact, { kind: K }>;

/** A node becomes the leader. Counted votes can be invalid, so the actual voters are included. */
export function leaderStep(fact: Of<'became-leader'>, before: World, after: World): Step {
  const { node, term, votes, clusterSize: nodes } = fact;
  const { event } = after;
  const counted = serverOf(before, node)?.node.candidacy?.granted ?? [];
  const voters =
    event.kind === 'message' ? new Set([node, ...counted, event.exchange.to]) : new Set([node]);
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

/** Correct Raft loses nothing that was on its disk. */
export function endStep(node: NodeId, before: World, after: World): Step {
  const was = serverOf(before, node)?.node;
  const is = serverOf(after, node)?.node;
  const loses = was === undefined || is === undefined ? [] : lostSince(was, is);
  return { kind: 'end', node, loses };
}

/** Either the whole log or its newest part. */
export function losesEntries({ loses }: Extract<Step, { kind: 'end' }>): boolean {
  return loses.some((what) => what === 'log' || typeof what === 'object');
}

/** True if a node won or committed without the majorities that it needed. */
export function lacksMajority(step: Extract<Step, { kind: 'leader' | 'commit' }>): boolean {
  if (step.fact !== undefined) return step.fact.despite === 'too-few';
  return (step.kind === 'leader' ? step.voters : step.copies) < figure2.majority(step.nodes);
}

export function restartStep(node: NodeId, after: World): Step {
  const is = serverOf(after, node)?.node;
  return {
    kind: 'restart',
    node,
    term: is?.currentTerm ?? 0,
    votedFor: is?.votedFor ?? null,
    snapshot: is?.log.start ?? 0,
    entries: is === undefined ? 0 : is.log.length - is.log.start,
  };
}

/** The steps of an event at one index: storing, losing, committing and applying an entry. */
export function entrySteps(index: number, before: World, after: World): readonly Step[] {
  return after.servers.flatMap((server, i) => {
    const was = before.servers[i];
    if (was === server || was === undefined) return [];
    return stepsOf(index, was.node, server.node, after);
  });
}

function stepsOf(index: number, was: RaftNode, is: RaftNode, after: World): readonly Step[] {
  const at = { node: is.id, index };
  const instead = entryAt(was.log, index);
  const entry = entryAt(is.log, index);
  const steps: Step[] = [];
  if (entry !== null && !isSame(entry, instead)) {
    steps.push({ kind: 'entry', ...at, entry, instead });
  } else if (entry === null && instead !== null && index > is.log.start) {
    steps.push({ kind: 'loss', ...at, entry: instead });
  }
  if (Math.max(was.commitIndex, is.log.start) < index && index <= is.commitIndex) {
    const holders = after.servers.filter(
      ({ node }) => index <= node.log.start || isSame(entryAt(node.log, index), entry),
    );
    const fact = after.event.facts
      .filter((one) => one.kind === 'committed')
      .find(({ to }) => to >= index);
    steps.push(
      (is.leadership !== null || fact !== undefined) && entry !== null
        ? {
            kind: 'commit',
            ...at,
            entry,
            copies: holders.length,
            nodes: after.servers.length,
            ...(fact?.ofVoters && { fact }),
          }
        : { kind: 'apply', ...at, entry },
    );
  }
  return steps;
}

function isSame(a: Entry | null, b: Entry | null): boolean {
  return a === b || (a?.term === b?.term && a?.command === b?.command);
}
