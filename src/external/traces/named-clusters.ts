/* Sorts steps by the `cluster` that their lines name, so that the clusters of parallel tests can share a file. */
import type { NodeId } from '../../core/raft/node.js';
import { groupBy } from '../../core/util/group-by.js';
import { isBlankStart } from './split-clusters.js';
import type { ParsedOutput, TraceStep } from './trace.js';

/** The name of each life's cluster, by incarnation. */
type ClusterNames = Map<string, string>;

const UNNAMED = '';

/**
 * Returns, for each name, the parts of the outputs that belong to it. The steps without a name form one more group. A
 * group can still contain several clusters in a row.
 */
export function groupByClusterName(
  outputs: readonly ParsedOutput[],
): readonly (readonly ParsedOutput[])[] {
  if (outputs.every(({ steps }) => steps.every(({ cluster }) => cluster === undefined)))
    return [outputs];
  const names: ClusterNames = new Map(outputs.flatMap(({ steps }) => [...nameLives(steps)]));
  numberReusedNames(outputs, names);
  const nameOf = ({ incarnation }: TraceStep): string => names.get(incarnation)!;
  const joined = joinConnectedNames(
    groupBy(
      outputs.flatMap(({ steps }) => steps),
      nameOf,
    ),
  );
  const parts = outputs.flatMap((output) =>
    [...groupBy(output.steps, (step) => joined.get(nameOf(step)))].map(([name, steps]) => ({
      name,
      part: { ...output, steps },
    })),
  );
  return [...groupBy(parts, ({ name }) => name).values()].map((group) =>
    group.map(({ part }) => part),
  );
}

/** A life without a name belongs with the servers that start together with it, or else with the latest cluster. */
function nameLives(steps: readonly TraceStep[]): ClusterNames {
  const names: ClusterNames = new Map();
  const startedWithoutName = new Map<NodeId, string>();
  let latest = UNNAMED;
  for (const { node, event, incarnation, cluster } of steps) {
    if (event !== 'start') startedWithoutName.clear();
    if (names.has(incarnation)) continue;
    latest = cluster ?? latest;
    names.set(incarnation, latest);
    if (cluster === undefined) {
      if (event === 'start') startedWithoutName.set(node, incarnation);
      continue;
    }
    for (const [other, life] of startedWithoutName) if (other !== node) names.set(life, cluster);
    startedWithoutName.clear();
  }
  return names;
}

/**
 * Numbers the uses of a name, because a suite that is recorded twice can repeat the names of its tests. Where clusters
 * run at the same time, a name that returns is the same cluster.
 */
function numberReusedNames(outputs: readonly ParsedOutput[], names: ClusterNames): void {
  const servers = new Map<NodeId, { latest: string; readonly uses: Map<string, number> }>();
  const numbered: ClusterNames = new Map();
  for (const { steps } of outputs.toSorted((a, b) => a.steps[0]!.at - b.steps[0]!.at)) {
    for (const step of steps) {
      const name = names.get(step.incarnation)!;
      const server = servers.get(step.node) ?? { latest: name, uses: new Map() };
      servers.set(step.node, server);
      const earlierUse = server.uses.get(name);
      const returns = name !== server.latest && name !== UNNAMED && earlierUse !== undefined;
      if (returns && !isBlankStart(step)) return;
      const use = returns ? earlierUse + 1 : (earlierUse ?? 0);
      server.latest = name;
      server.uses.set(name, use);
      if (use > 0) numbered.set(step.incarnation, `${name}\n${use}`);
    }
  }
  for (const [incarnation, name] of numbered) names.set(incarnation, name);
}

/** The steps that have one name. */
interface NamedSteps {
  readonly name: string;
  readonly steps: readonly TraceStep[];
  /** The time of the last step of each server that writes under this name. */
  readonly lastTimes: ReadonlyMap<NodeId, number>;
}

/**
 * Maps each name to the name of its whole cluster, because servers that exchange messages belong together. If each
 * server has its own name, the names stand for processes, and are dropped.
 */
function joinConnectedNames(
  stepsByName: ReadonlyMap<string, readonly TraceStep[]>,
): ReadonlyMap<string, string> {
  const all: readonly NamedSteps[] = [...stepsByName].map(([name, steps]) => ({
    name,
    steps,
    lastTimes: new Map(steps.map(({ node, at }) => [node, at])),
  }));
  const clusters = new Map(all.map((one) => [one, [one]]));
  for (const [a, b] of findConnections(all)) {
    const [first, second] = [clusters.get(a)!, clusters.get(b)!];
    if (first === second) continue;
    const [small, large] = first.length < second.length ? [first, second] : [second, first];
    for (const one of small) clusters.set(one, large);
    large.push(...small);
  }
  const distinct = [...new Set(clusters.values())];
  const namesProcesses = (cluster: readonly NamedSteps[]) =>
    cluster.every(({ lastTimes }) => lastTimes.size === 1);
  const dropsNames = distinct.some((cluster) => cluster.length > 1 && namesProcesses(cluster));
  return new Map(
    distinct.flatMap((cluster) => {
      const shared = dropsNames && namesProcesses(cluster) ? UNNAMED : cluster[0]!.name;
      return cluster.map(({ name }) => [name, shared] as const);
    }),
  );
}

/** The number of names that are compared for each RPC. Unrelated clusters send the same first requests. */
const MAX_NAMES_PER_RPC = 16;

/**
 * Finds the pairs of names under which the two ends of one RPC are recorded. Under one of them the other server never
 * writes, and under the other it writes no more.
 */
function findConnections(all: readonly NamedSteps[]): readonly [NamedSteps, NamedSteps][] {
  const endsWith = (isAbsent: (lastTime: number | undefined, at: number) => boolean) =>
    all.flatMap((named) =>
      named.steps
        .filter(({ event, request }) => (event === 'request' || event === 'reply') && request)
        .filter(({ peer, at }) => peer !== null && isAbsent(named.lastTimes.get(peer), at))
        .map((step) => ({ named, step })),
    );
  const withStranger = endsWith((lastTime) => lastTime === undefined);
  if (withStranger.length === 0) return [];
  const namesByEnd = new Map<string, NamedSteps[]>();
  for (const { named, step } of endsWith((lastTime = -Infinity, at) => lastTime < at)) {
    const key = keyOfEnd(step, step.event, step.node, step.peer);
    const found = namesByEnd.get(key) ?? [];
    if (found.at(-1) !== named && found.length < MAX_NAMES_PER_RPC) found.push(named);
    namesByEnd.set(key, found);
  }
  return withStranger.flatMap(({ named, step }) => {
    const key = keyOfEnd(step, step.event === 'reply' ? 'request' : 'reply', step.peer, step.node);
    return (namesByEnd.get(key) ?? [])
      .filter((other) => mayOverlap(named, other))
      .map((other): [NamedSteps, NamedSteps] => [named, other]);
  });
}

const keyOfEnd = (
  { request }: TraceStep,
  event: TraceStep['event'],
  node: NodeId | null,
  peer: NodeId | null,
): string => JSON.stringify([event, node, peer, request]);

/** Different files can have different clocks. */
const mayOverlap = ({ steps: a }: NamedSteps, { steps: b }: NamedSteps): boolean =>
  a[0]!.place.file !== b[0]!.place.file || (a[0]!.at <= b.at(-1)!.at && b[0]!.at <= a.at(-1)!.at);
