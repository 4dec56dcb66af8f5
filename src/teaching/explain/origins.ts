import { formatConfiguration } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf } from '../../core/simulation/world.js';
import type { Cause, Effect } from './cause-search.js';
import { covers, termIn } from './entries.js';

/* Finds the events that set the values that rules compare. */

export type Of<K extends Fact['kind']> = Extract<Fact, { kind: K }>;
export type Found = readonly (Cause | null)[];
export type More<F extends Fact> = (fact: F, effect: Effect) => Found;

export function inTheWayOfVote(
  f: Of<'vote-refused' | 'pre-vote-refused'>,
  effect: Effect,
): Cause | null {
  switch (f.reason) {
    case 'stale-term':
      return inTerm(f.node, f.currentTerm, effect);
    case 'already-voted': {
      const voted = ({ votedFor, currentTerm }: RaftNode) =>
        votedFor === f.votedFor && currentTerm === f.term;
      return effect.since('vote-in-the-way', f.node, voted, 'votedFor');
    }
    case 'has-leader':
      return f.leader === f.node ? elected(f.node, effect) : lastContact(f.node, effect);
    case 'not-a-voter':
      return configured(f.node, effect);
    case 'log-behind':
      return stored('entry-in-the-way', f.node, f.ownLastLogIndex, f.ownLastLogTerm, effect);
  }
}

/** The latest message from a leader. */
function lastContact(id: NodeId, effect: Effect): Cause | null {
  const heardAt = serverOf(effect.before, id)?.node.leaderHeardAt ?? null;
  if (heardAt === null) return null;
  const holds = ({ leaderHeardAt }: RaftNode) => leaderHeardAt === heardAt;
  return effect.since('last-contact', id, holds, 'leaderHeardAt');
}

/** The event that brought a node into a term. */
export function inTerm(node: NodeId, term: number, effect: Effect): Cause | null {
  const holds = ({ currentTerm }: RaftNode) => currentTerm === term;
  return effect.since('term-in-the-way', node, holds, 'currentTerm');
}

/** The election of a node that led before this event. */
export function elected(node: NodeId, effect: Effect): Cause | null {
  return effect.since(
    'leader',
    node,
    ({ leadership }) => leadership !== null,
    'leadership',
    effect.before.events,
  );
}

/** The election of a message's sender. */
export function leads(leader: NodeId, term: number, effect: Effect): Cause | null {
  const holds = ({ leadership, currentTerm }: RaftNode) =>
    leadership !== null && currentTerm === term;
  return effect.since('leader', leader, holds, 'leadership', effect.sent);
}

/** The step that added an entry to a node's log. By default, the entry is from the node's own term. */
export function stored(
  matter: 'entry' | 'entry-in-the-way' | 'first-try',
  node: NodeId,
  index: number,
  term: number | null,
  effect: Effect,
  at = effect.event,
): Cause | null {
  const log = serverOf(effect.past.at(at), node)?.node.log;
  if (log === undefined || index < 1 || index > log.length) return null;
  const wanted = term ?? termIn(log, index);
  if (wanted === null) return compacted(node, index, effect, at);
  const holds = (other: RaftNode) => covers(other.log, index, wanted);
  return effect.since(matter, node, holds, 'log', at);
}

export function committing(node: NodeId, effect: Effect): Cause | null {
  return (
    effect.sibling('commit', 'committed', node) ?? effect.sibling('commit', 'commit-learned', node)
  );
}

/** The step that gave a node the configuration that it had before this event. */
export function configured(id: NodeId, effect: Effect): Cause | null {
  const node = serverOf(effect.before, id)?.node;
  if (node?.log.configured == null) return null;
  const members = formatConfiguration(configurationOf(node));
  const holds = (other: RaftNode) => formatConfiguration(configurationOf(other)) === members;
  return effect.since('configuration', id, holds, 'configuration', effect.before.events);
}

/** The step in which a snapshot replaced a node's entry. */
export function compacted(
  node: NodeId,
  index: number,
  effect: Effect,
  at = effect.event,
): Cause | null {
  return effect.since('snapshot', node, ({ log }) => log.start >= index, 'snapshot', at);
}
