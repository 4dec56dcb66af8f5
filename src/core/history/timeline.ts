import { isVoter } from '../raft/configuration.js';
import { numberOfVoters, configurationOf, hasFixedMembers, type NodeId } from '../raft/node.js';
import { PersistentList } from '../util/persistent-list.js';
import {
  isServerRunning,
  wasNeverReached,
  roleOrStatusOf,
  type RaftServer,
  type RoleOrStatus,
} from '../server/raft-server.js';
import { findAllLeaders, startsNewCluster, type World } from '../simulation/world.js';

/** The start of a period: its time in ms, and the number of its first event. */
export interface PeriodStart {
  readonly from: number;
  readonly event: number;
}

/** A period in which a node kept its term and role. It lasts until that node's next period. */
export interface RolePeriod extends PeriodStart {
  readonly term: number;
  /** The node's role or status, or `absent` if the current cluster has no such node. */
  readonly role: RoleOrStatus | 'absent';
}

/**
 * A span of time in which the cluster's term and leader stayed the same. The cluster's term is the highest term that a
 * majority has reached.
 */
export interface TermPeriod extends PeriodStart {
  readonly term: number;
  readonly leader: NodeId | null;
}

/** An overview of a run: a lane for each node, and the terms of the whole cluster. */
export interface RunTimeline {
  readonly lanes: readonly PersistentList<RolePeriod>[];
  readonly termPeriods: PersistentList<TermPeriod>;
}

export function createTimeline(world: World): RunTimeline {
  const empty: RunTimeline = {
    lanes: world.servers.map(() => PersistentList.empty),
    termPeriods: PersistentList.of([{ from: 0, event: 0, term: 0, leader: null }]),
  };
  return updateTimeline(empty, world);
}

/** The timeline after an event; the same object if no node has changed its term or role. */
export function updateTimeline(timeline: RunTimeline, world: World): RunTimeline {
  const lanes = extendLanes(timeline.lanes, world);
  // The lanes show the leader of each term, so if they are unchanged, the term periods are too.
  return lanes === timeline.lanes
    ? timeline
    : { ...timeline, lanes, termPeriods: extendTermPeriods(timeline.termPeriods, world) };
}

function extendLanes(lanes: RunTimeline['lanes'], world: World): RunTimeline['lanes'] {
  let extended = lanes;
  for (let i = 0; i < Math.max(lanes.length, world.servers.length); i++) {
    const lane = lanes[i] ?? PersistentList.empty;
    const server = world.servers[i];
    const role = server === undefined ? 'absent' : roleOrStatusOf(server);
    const term = server?.node.currentTerm ?? 0;
    const last = lane.last();
    if (last?.term === term && last.role === role) continue;
    const longer = lane.append({ from: world.time, event: world.events, term, role });
    extended = [...extended.slice(0, i), longer, ...extended.slice(i + 1)];
  }
  return extended;
}

/**
 * Updates the term periods after an event. A period begins when a majority has reached its term, so terms of a minority
 * are not shown.
 */
function extendTermPeriods(
  periods: PersistentList<TermPeriod>,
  world: World,
): PersistentList<TermPeriod> {
  const { servers, time, events: event } = world;
  const last = periods.at(periods.length);
  const isNewCluster = startsNewCluster(world);
  // Count every leader's term as reached, because a majority voted in it, even if the servers disagree about who the
  // voters are.
  const wonTerms = findAllLeaders(world).map(({ node }) => node.currentTerm);
  const reached = Math.max(majorityTerm(servers), ...wonTerms);
  // Never lower the cluster's term, even if a restarted server has forgotten its own term.
  const term = isNewCluster ? reached : Math.max(last.term, reached);
  const leaders = servers
    .filter((server) => isServerRunning(server) && server.node.leadership !== null)
    .filter(({ node }) => node.currentTerm === term)
    .map(({ id }) => id);
  const leader = leaders.find((id) => id === last.leader) ?? leaders[0] ?? null;
  if (term > last.term || isNewCluster) return periods.append({ from: time, event, term, leader });
  if (leader === last.leader) return periods;
  // Record the term's first winner in the period that began with the election. Any later change starts a new period.
  const isFirst = periods.length === 1 || periods.at(periods.length - 1).term < term;
  return last.leader === null && isFirst
    ? periods.truncate(periods.length - 1).append({ ...last, leader })
    : periods.append({ from: time, event, term, leader });
}

/** The highest term that a majority of the known voters has reached. An isolated node may be in a later one. */
function majorityTerm(servers: readonly RaftServer[]): number {
  // Take the voters from the node with the highest commitIndex, because its configuration is recent.
  const [mostCommitted] = servers.toSorted(
    (a, b) =>
      b.node.commitIndex - a.node.commitIndex || numberOfVoters(b.node) - numberOfVoters(a.node),
  );
  const isCounted = ({ id }: RaftServer) =>
    mostCommitted === undefined ||
    hasFixedMembers(mostCommitted.node) ||
    isVoter(configurationOf(mostCommitted.node), id);
  const terms = servers
    .filter((server) => !wasNeverReached(server) && isCounted(server))
    .map(({ node }) => node.currentTerm);
  return terms.toSorted((a, b) => b - a)[Math.floor(terms.length / 2)] ?? 0;
}
