import type { Moment } from '../../../core/history/moment.js';
import {
  isVoter,
  newVoters,
  NO_MEMBERS,
  type Configuration,
  type NodeId,
  type Voters,
} from '../../../core/raft/configuration.js';
import {
  configurationOf,
  hasFixedMembers,
  lastLogTerm,
  type RaftNode,
} from '../../../core/raft/node.js';
import { hasQuorum } from '../../../core/raft/quorum.js';
import { hasCommitted } from '../../../core/safety/safety-state.js';
import { isRunning, isUnknown } from '../../../core/server/server.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';

export type Ids = readonly NodeId[];

/** The voters before and after a change. */
export type Change = readonly [old: Ids, next: Ids];

export const without = (ids: Ids, others: Ids): Ids => ids.filter((id) => !others.includes(id));

export const isSameSet = (a: Ids, b: Ids): boolean =>
  a.length === b.length && without(a, b).length === 0;

export const areSameSets = (a: Voters, b: Voters): boolean =>
  a.length === b.length && a.every((set, i) => isSameSet(set, b[i] ?? []));

const latestVoters = (node: RaftNode) => newVoters(configurationOf(node));

/** Servers can disagree about the members, so diagrams follow the leader or, without one, the most up-to-date log. */
function guideOf(world: World): RaftNode | undefined {
  const members = world.servers.filter(
    (one) => !isUnknown(one) && latestVoters(one.node).length > 0,
  );
  const [newest] = members.toSorted(
    ({ node: { log: a } }, { node: { log: b } }) =>
      lastLogTerm(b) - lastLogTerm(a) || b.length - a.length,
  );
  return (leaderOf(world) ?? newest)?.node;
}

export function membersIn(world: World): Configuration {
  const guide = guideOf(world);
  return guide === undefined ? NO_MEMBERS : configurationOf(guide);
}

/** The change that a configuration makes; null if the voters stay the same. */
function changeBetween(before: Configuration, now: Configuration): Change | null {
  const [old = []] = now.voters.length > 1 ? now.voters : before.voters;
  return old.length === 0 || isSameSet(old, newVoters(now)) ? null : [old, newVoters(now)];
}

/** The change that a node's latest configuration makes, as long as no leader has committed its entry. */
function openChangeOf(node: RaftNode, { world, safety }: Moment): Change | null {
  const { log, commitIndex } = node;
  if (log.configured === null) return null;
  const { index, configuration, previous } = log.configured;
  if (index <= commitIndex || !log.has(index) || hasCommitted(safety, index, log.at(index)))
    return null;
  // A server that joined later does not know the first members.
  const first = world.servers
    .map((one) => configurationOf(one.node, 0))
    .find((one) => one !== NO_MEMBERS);
  return changeBetween(previous?.configuration ?? first ?? NO_MEMBERS, configuration);
}

/** Two sets of voters that can each decide without the other, which only a bug allows. */
function rivalSets(nodes: readonly RaftNode[]): Change | null {
  const able = nodes
    .toSorted((a, b) => (a.log.configured?.index ?? 0) - (b.log.configured?.index ?? 0))
    .map((node) => configurationOf(node))
    .filter(({ voters }) => {
      const agreeing = nodes.filter((node) => areSameSets(configurationOf(node).voters, voters));
      return (
        voters.length === 1 &&
        hasQuorum(
          voters,
          agreeing.map(({ id }) => id),
        )
      );
    });
  return changeBetween(able[0] ?? NO_MEMBERS, able.at(-1) ?? NO_MEMBERS);
}

/** The change that led to a node's voters within the last `ms` ms. */
function recentChange(guide: RaftNode, { feed, world }: Moment, ms: number): Change | null {
  for (let i = feed.length; i > 0 && feed.at(i).at > world.time - ms; i--) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun') break;
    if (fact.kind !== 'configured' || fact.how === 'fell-back') continue;
    const change = changeBetween(fact.before, fact.configuration);
    if (change !== null && isSameSet(change[1], latestVoters(guide))) return change;
  }
  return null;
}

/** The change that is in progress, or whose last step was taken within `lingerMs`; null if there is none. */
export function changeAt(moment: Moment, lingers: number): Change | null {
  const { world } = moment;
  if (world.servers.every(({ node }) => hasFixedMembers(node))) return null;
  const guide = guideOf(world);
  if (guide === undefined) return null;
  const members = configurationOf(guide);
  const wanted = guide.leadership?.beyond?.catchUp?.members.voters;
  if (wanted !== undefined) return [newVoters(members), wanted];
  const running = world.servers.filter(isRunning).map(({ node }) => node);
  return (
    changeBetween(members, members) ??
    [guide, ...running].map((node) => openChangeOf(node, moment)).find((one) => one !== null) ??
    rivalSets(running) ??
    recentChange(guide, moment, lingers)
  );
}

export type Step = 'old' | 'joint' | 'new' | 'none' | 'other';

export function stepOf({ voters }: Configuration, change: Change): Step {
  if (voters.flat().length === 0) return 'none';
  if (areSameSets(voters, change)) return 'joint';
  if (areSameSets(voters, [change[0]])) return 'old';
  return areSameSets(voters, [change[1]]) ? 'new' : 'other';
}

export function partIn(members: Configuration, id: NodeId): 'voter' | 'learner' | 'outsider' {
  if (isVoter(members, id)) return 'voter';
  return members.learners.includes(id) ? 'learner' : 'outsider';
}

/** Running servers that have a log but are no longer members. Until the change is committed, they may be needed. */
export function removedAt(moment: Moment): Ids {
  const { world } = moment;
  if (changeAt(moment, 0) !== null) return [];
  const members = membersIn(world);
  return world.servers
    .filter(
      (one) => isRunning(one) && one.node.log.length > 0 && partIn(members, one.id) === 'outsider',
    )
    .map(({ id }) => id);
}
