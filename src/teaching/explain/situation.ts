import type { RuleId } from '../../core/raft/facts.js';
import { clusterSize, termAt, type Entry, type NodeId } from '../../core/raft/node.js';
import { copiesOf } from '../../core/raft/rules.js';
import { isRunning } from '../../core/server/server.js';
import { leaderOf, linkName, rulesOf, type World } from '../../core/simulation/world.js';
import type { Awaited, Count } from './counts.js';

export interface InTerm {
  readonly term: number;
}

/** A candidate with the votes that it has counted, or the support in a pre-vote. */
export interface Standing extends InTerm {
  readonly node: NodeId;
  readonly counts: readonly Count[];
}

/** Situations that only capabilities cause, each with its rule. */
export type BeyondSituation = { readonly rule: RuleId } & (
  | (InTerm & { readonly kind: 'asking'; readonly node: NodeId; readonly currentTerm: number })
  | { readonly kind: 'handing-over'; readonly node: NodeId; readonly to: NodeId }
  | { readonly kind: 'catching-up'; readonly leader: NodeId; readonly learners: readonly NodeId[] }
  | (Awaited & InTerm & { readonly kind: 'waiting'; readonly entryTerm: number })
  /** `counts` has the voters that the leader can reach. */
  | (InTerm & {
      readonly kind: 'leading';
      readonly leader: NodeId;
      readonly counts: readonly Count[];
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    })
  | (Standing & { readonly kind: 'standing' })
  /** It has one of two majorities. The voters of the other set have said no, or nothing. */
  | (Standing & {
      readonly kind: 'one-majority';
      readonly refused: readonly NodeId[];
      readonly silent: readonly NodeId[];
    })
  /** A candidate does not know that it is no longer a voter (D§4.2.3). */
  | { readonly kind: 'removed'; readonly node: NodeId }
  | { readonly kind: 'voters-down'; readonly node: NodeId; readonly down: readonly NodeId[] }
);

/** The current situation of a cluster, with its figures. */
export type Situation =
  | BeyondSituation
  | { readonly kind: 'not-begun'; readonly nodes: number }
  | { readonly kind: 'no-majority'; readonly up: number; readonly needed: number }
  /** No candidate can still get the votes that it needs. */
  | (InTerm & {
      readonly kind: 'split';
      readonly candidates: readonly NodeId[];
      readonly needed: number;
      readonly nodes: number;
    })
  | (InTerm & {
      readonly kind: 'campaign';
      readonly candidate: NodeId;
      readonly needed: number;
      readonly nodes: number;
    })
  | { readonly kind: 'no-leader' }
  | {
      readonly kind: 'replicating';
      readonly command: string;
      readonly copies: number;
      readonly needed: number;
      readonly nodes: number;
    }
  /** A majority has an entry from an earlier term, which must wait for one from the leader's own term (§5.4.2). Of several, the last is named. */
  | (InTerm & {
      readonly kind: 'withheld';
      readonly command: string;
      readonly entryTerm: number;
      readonly leader: NodeId;
      /** An earlier leader has committed it, which this one cannot know. */
      readonly isCommitted: boolean;
    })
  /** `followers` are the other running nodes that follow the leader. */
  | (InTerm & {
      readonly kind: 'steady';
      readonly leader: NodeId;
      readonly followers: readonly NodeId[];
      readonly nodes: number;
    })
  /** There is a leader, but it can reach too few nodes. The number includes the leader. */
  | (InTerm & {
      readonly kind: 'unheard';
      readonly leader: NodeId;
      readonly hearers: number;
      readonly nodes: number;
    });

/** Set by `situation-beyond.ts`, without which the page opens. Returns null if Figure 2 describes the world. */
let beyondIn: (world: World) => Situation | null = () => null;

export function knowSituations(find: typeof beyondIn): void {
  beyondIn = find;
}

/**
 * Describes a world in which nothing new has happened. `wasCommitted` tells whether any leader has committed an entry,
 * which a later leader may not know.
 */
export function situationOf(
  world: World,
  wasCommitted: (index: number, entry: Entry) => boolean = () => false,
): Situation {
  const beyond = beyondIn(world);
  if (beyond !== null) return beyond;
  const nodes = world.servers.length;
  const needed = rulesOf(world).majority(nodes);
  const up = world.servers.filter(({ status }) => status === 'up').length;
  if (up < needed) return { kind: 'no-majority', up, needed };
  const leader = leaderOf(world)?.node;
  if (leader?.leadership == null) return campaignIn(world, needed);
  const { id, log, commitIndex, currentTerm: term } = leader;
  const index = commitIndex + 1;
  if (index > log.length) {
    const { length: hearers } = hearersOf(world, id);
    return hearers < needed
      ? { kind: 'unheard', leader: id, term, hearers, nodes }
      : { kind: 'steady', leader: id, term, followers: followersOf(world, id, term), nodes };
  }
  const matches = [log.length, ...Object.values(leader.leadership.matchIndex)];
  const isWithheld = (at: number) =>
    at <= log.length && copiesOf(at, matches) >= needed && termAt(log, at) < term;
  if (!isWithheld(index)) {
    const [{ command }, copies] = [log.at(index), copiesOf(index, matches)];
    return { kind: 'replicating', command, copies, needed, nodes: clusterSize(leader) };
  }
  let last = index;
  while (isWithheld(last + 1)) last++;
  const entry = log.at(last);
  return {
    kind: 'withheld',
    command: entry.command,
    entryTerm: entry.term,
    leader: id,
    term,
    isCommitted: wasCommitted(last, entry),
  };
}

/** The nodes that a leader can reach, including itself. A paused leader reaches nobody. */
export function hearersOf({ servers, cuts }: World, leader: NodeId): readonly NodeId[] {
  if (servers.some(({ id, status }) => id === leader && status === 'paused')) return [];
  return servers
    .filter(({ id, status }) => status === 'up' && !cuts.includes(linkName(leader, id)))
    .map(({ id }) => id);
}

function followersOf({ servers }: World, leader: NodeId, term: number): readonly NodeId[] {
  return servers
    .filter((server) => isRunning(server) && server.id !== leader)
    .filter(({ node }) => node.leaderId === leader && node.currentTerm === term)
    .map(({ id }) => id);
}

function campaignIn(world: World, needed: number): Situation {
  const nodes = world.servers.length;
  const term = Math.max(...world.servers.map(({ node }) => node.currentTerm));
  if (term === 0) return { kind: 'not-begun', nodes };
  const candidates = world.servers
    .map(({ node }) => node)
    .filter(({ candidacy, currentTerm }) => candidacy?.term === term && currentTerm === term);
  const [first] = candidates;
  if (first === undefined) return { kind: 'no-leader' };
  const votes = world.servers.flatMap(({ node }) =>
    node.currentTerm === term && node.votedFor !== null ? [node.votedFor] : [],
  );
  const votesFor = (one: NodeId) => votes.filter((id) => id === one).length;
  const canWin = candidates.some(({ id, candidacy }) => {
    const known = Math.max(votesFor(id), candidacy?.granted.length ?? 0);
    return known + nodes - votes.length >= needed;
  });
  if (canWin) return { kind: 'campaign', candidate: first.id, term, needed, nodes };
  // A candidate won this term but has crashed since.
  return votes.some((id) => votesFor(id) >= needed)
    ? { kind: 'no-leader' }
    : { kind: 'split', candidates: candidates.map(({ id }) => id), term, needed, nodes };
}
