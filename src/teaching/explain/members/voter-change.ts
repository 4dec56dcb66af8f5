import { ageOf } from '../../../core/history/event-age.js';
import type { Moment } from '../../../core/history/moment.js';
import {
  newestVoterSet,
  EMPTY_CONFIGURATION,
  type Configuration,
  type VoterSets,
} from '../../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers, type RaftNode } from '../../../core/raft/node.js';
import { hasQuorum } from '../../../core/raft/quorum.js';
import { wasEverCommitted } from '../../../core/safety/safety-state.js';
import { isServerRunning } from '../../../core/server/raft-server.js';
import { findReferenceNode, latestVoters } from './displayed-configuration.js';
import { areSameVoterSets, isSameNodeSet, type NodeIds } from './node-sets.js';

/** The voters before and after a change. */
export type VoterChange = readonly [old: NodeIds, next: NodeIds];

/** The change that a configuration makes; null if the voters stay the same. */
function voterChangeBetween(before: Configuration, now: Configuration): VoterChange | null {
  const [old = []] = now.voters.length > 1 ? now.voters : before.voters;
  return old.length === 0 || isSameNodeSet(old, newestVoterSet(now))
    ? null
    : [old, newestVoterSet(now)];
}

/** The change that a node's latest configuration makes, as long as no leader has committed its entry. */
function uncommittedChangeOf(node: RaftNode, { world, safety }: Moment): VoterChange | null {
  const { log, commitIndex } = node;
  if (log.configured === null) return null;
  const { index, configuration, previous } = log.configured;
  if (index <= commitIndex || !log.has(index) || wasEverCommitted(safety, index, log.at(index)))
    return null;
  // Search all servers for the initial configuration, because a server that joined later does not have it.
  const first = world.servers
    .map((one) => configurationOf(one.node, 0))
    .find((one) => one !== EMPTY_CONFIGURATION);
  return voterChangeBetween(previous?.configuration ?? first ?? EMPTY_CONFIGURATION, configuration);
}

/** Two sets of voters that can each decide without the other, which only a bug allows. */
function findRivalVoterSets(nodes: readonly RaftNode[]): VoterChange | null {
  const nodesWith = (voters: VoterSets) =>
    nodes
      .filter((node) => areSameVoterSets(configurationOf(node).voters, voters))
      .map(({ id }) => id);
  const selfSufficient = nodes
    .toSorted((a, b) => (a.log.configured?.index ?? 0) - (b.log.configured?.index ?? 0))
    .map((node) => configurationOf(node))
    .filter(({ voters }) => voters.length === 1 && hasQuorum(voters, nodesWith(voters)));
  return voterChangeBetween(
    selfSufficient[0] ?? EMPTY_CONFIGURATION,
    selfSufficient.at(-1) ?? EMPTY_CONFIGURATION,
  );
}

/** The change that led to a node's voters within the last `ms` ms. */
function recentChange(reference: RaftNode, moment: Moment, ms: number): VoterChange | null {
  const { feed } = moment;
  for (let i = feed.length; i > 0 && ageOf(feed.at(i), moment) < ms; i--) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun') break;
    if (fact.kind !== 'configured' || fact.how === 'fell-back') continue;
    const change = voterChangeBetween(fact.before, fact.configuration);
    if (change !== null && isSameNodeSet(change[1], latestVoters(reference))) return change;
  }
  return null;
}

/** The change that is in progress, or whose last step was taken within `lingerMs`; null if there is none. */
export function findVoterChange(moment: Moment, lingerMs: number): VoterChange | null {
  const { world } = moment;
  if (world.servers.every(({ node }) => hasFixedMembers(node))) return null;
  const reference = findReferenceNode(world);
  if (reference === undefined) return null;
  const members = configurationOf(reference);
  const targetVoters = reference.leadership?.beyond?.catchUp?.members.voters;
  if (targetVoters !== undefined) return [newestVoterSet(members), targetVoters];
  const running = world.servers.filter(isServerRunning).map(({ node }) => node);
  return (
    voterChangeBetween(members, members) ??
    [reference, ...running]
      .map((node) => uncommittedChangeOf(node, moment))
      .find((one) => one !== null) ??
    findRivalVoterSets(running) ??
    recentChange(reference, moment, lingerMs)
  );
}
