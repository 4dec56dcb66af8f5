import { isVoter } from '../raft/configuration.js';
import { clusterSize, configurationOf, hasFixedMembers, type NodeId } from '../raft/node.js';
import { Sequence } from '../util/persistent-list.js';
import { isRunning, isUnknown, standingOf, type Server, type Standing } from '../server/server.js';
import { beginsCluster, type World } from '../simulation/world.js';
import { MARKS, type MarkKind } from './fact-traits.js';

/** A period in which a node kept its term and role. It lasts until the next one in its lane. */
export interface Stretch {
  readonly from: number;
  readonly term: number;
  /** `absent` if the current cluster has no such node. */
  readonly role: Standing | 'absent';
}

/** A period in which the term reached by most nodes, and its leader, stayed the same. */
export interface Reign {
  readonly from: number;
  readonly term: number;
  readonly leader: NodeId | null;
}

export interface Mark {
  readonly at: number;
  /** The number of its event, which can be opened. */
  readonly event: number;
}

/** An overview of a run: a lane for each node, the terms of the whole cluster, and marks for notable events. */
export interface Timeline {
  readonly lanes: readonly Sequence<Stretch>[];
  readonly reigns: Sequence<Reign>;
  /** Separate lists in the order of `TIMELINE_MARK_KINDS`, so that frequent marks don't hide rare ones. */
  readonly marks: readonly Sequence<Mark>[];
}

export function beginTimeline(world: World): Timeline {
  const nowhere: Timeline = {
    lanes: world.servers.map(() => Sequence.empty),
    reigns: Sequence.of([{ from: 0, term: 0, leader: null }]),
    marks: MARKS.map(() => Sequence.empty),
  };
  return withLanes(nowhere, world);
}

/** The timeline after an event; the same object if no node has changed its term or role. */
export function withLanes(timeline: Timeline, world: World): Timeline {
  const lanes = drawLanes(timeline.lanes, world);
  // The lanes show the leader of each term, so if they are unchanged, the term periods are too.
  return lanes === timeline.lanes
    ? timeline
    : { ...timeline, lanes, reigns: drawReign(timeline.reigns, world) };
}

/** Adds a mark for this event, unless its kind is null. */
export function withMark(timeline: Timeline, kind: MarkKind | null, world: World): Timeline {
  if (kind === null) return timeline;
  const marks = timeline.marks.slice();
  const row = MARKS.indexOf(kind);
  marks[row] = (marks[row] ?? Sequence.empty).append({ at: world.time, event: world.events });
  return { ...timeline, marks };
}

function drawLanes(lanes: Timeline['lanes'], world: World): Timeline['lanes'] {
  let drawn = lanes;
  for (let i = 0; i < Math.max(lanes.length, world.servers.length); i++) {
    const lane = lanes[i] ?? Sequence.empty;
    const server = world.servers[i];
    const role = server === undefined ? 'absent' : standingOf(server);
    const term = server?.node.currentTerm ?? 0;
    const last = lane.last();
    if (last?.term === term && last.role === role) continue;
    const longer = lane.append({ from: world.time, term, role });
    drawn = [...drawn.slice(0, i), longer, ...drawn.slice(i + 1)];
  }
  return drawn;
}

/** A period begins when most nodes have reached its term. Terms of a minority are not shown. */
function drawReign(reigns: Sequence<Reign>, world: World): Sequence<Reign> {
  const { servers, time } = world;
  const last = reigns.at(reigns.length);
  const isAnother = beginsCluster(world);
  const reached = termOfMost(servers);
  // A process that forgets its term does not lower the others' term.
  const term = isAnother ? reached : Math.max(last.term, reached);
  const leaders = servers
    .filter((server) => isRunning(server) && server.node.leadership !== null)
    .filter(({ node }) => node.currentTerm === term)
    .map(({ id }) => id);
  const leader = leaders.find((id) => id === last.leader) ?? leaders[0] ?? null;
  if (term > last.term || isAnother) return reigns.append({ from: time, term, leader });
  if (leader === last.leader) return reigns;
  // The first node to win the term is the leader of the period that its election began.
  const isFirst = reigns.length === 1 || reigns.at(reigns.length - 1).term < term;
  return last.leader === null && isFirst
    ? reigns.truncate(reigns.length - 1).append({ ...last, leader })
    : reigns.append({ from: time, term, leader });
}

/** The highest term that a majority of the known voters has reached. An isolated node may be in a later one. */
function termOfMost(servers: readonly Server[]): number {
  // The node that has committed most has a recent list of voters.
  const [best] = servers.toSorted(
    (a, b) => b.node.commitIndex - a.node.commitIndex || clusterSize(b.node) - clusterSize(a.node),
  );
  const counts = ({ id }: Server) =>
    best === undefined || hasFixedMembers(best.node) || isVoter(configurationOf(best.node), id);
  const terms = servers
    .filter((server) => !isUnknown(server) && counts(server))
    .map(({ node }) => node.currentTerm);
  return terms.toSorted((a, b) => b - a)[Math.floor(terms.length / 2)] ?? 0;
}
