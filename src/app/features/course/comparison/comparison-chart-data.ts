import {
  collectSpaceTimeData,
  type SpaceTimeData,
  type SpaceTimeNodeEvent,
} from '../../../../teaching/explain/space-time-data.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { Run } from '../../../../core/history/run.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { findPartitionGroups } from '../../../../core/simulation/partition-groups.js';
import type { World } from '../../../../core/simulation/world.js';
import { recentCalls, type ClientAnswer } from '../../../../core/history/record/client-calls.js';

/** A client's call. Times in ms. */
export interface ChartClientRequest {
  readonly command: string;
  readonly from: number;
  readonly to: number;
  /** The reply, or null if the client is still waiting at the end. */
  readonly answer: ClientAnswer | null;
  /** True if this read is stale: it does not reflect a write that was acknowledged before the read began. */
  readonly isStale?: boolean;
}

/** A time range, in ms, during which the set of cut links does not change. */
interface CutPeriod {
  readonly from: number;
  readonly to: number;
  /** The smaller group if the cluster is split in two; otherwise empty. */
  readonly isolated: readonly NodeId[];
}

/** The chart is too small for these markers. It shows refusals and failed requests by their lines. */
const OMITTED_KINDS = [
  'store',
  'refusal',
  'rejection',
  'defeat',
  'stuck-write',
  'lost-write',
] as const;

type ChartEvent = Exclude<SpaceTimeNodeEvent, { kind: (typeof OMITTED_KINDS)[number] }>;

const isChartEvent = (event: SpaceTimeNodeEvent): event is ChartEvent =>
  !OMITTED_KINDS.some((kind) => kind === event.kind);

/** Everything that the comparison draws of one run. */
export interface ComparisonChartData {
  readonly lastMoment: Moment;
  readonly traffic: Omit<SpaceTimeData, 'events'> & { readonly events: readonly ChartEvent[] };
  readonly calls: readonly ChartClientRequest[];
  readonly cuts: readonly CutPeriod[];
  readonly maxLogLength: number;
}

/** Plays a run, and collects what happens between two times in ms. */
export function collectChartData(run: Run, from: number, to: number): ComparisonChartData {
  const cutChanges: World[] = [];
  let lastMoment = run.at(0, 0);
  let maxLogLength = 0;
  while (run.nextAt(0, lastMoment) <= to) {
    lastMoment = run.next(0, lastMoment);
    const { world } = lastMoment;
    if (world.cuts !== cutChanges.at(-1)?.cuts) cutChanges.push(world);
    maxLogLength = Math.max(maxLogLength, ...world.servers.map(({ node }) => node.log.length));
  }
  const cuts = cutChanges
    .flatMap((world, i) =>
      world.cuts.length === 0
        ? []
        : {
            from: Math.max(from, world.time),
            to: cutChanges[i + 1]?.time ?? to,
            isolated: isolatedNodes(world),
          },
    )
    .filter((cut) => cut.from < cut.to);
  // One ms earlier, so that events at the very start are included.
  const all = collectSpaceTimeData(run, run.branch(0), from - 1, to);
  const traffic = { ...all, events: all.events.filter(isChartEvent) };
  const visibleCalls = callsOf(lastMoment, to)
    .toSorted((a, b) => a.from - b.from)
    .filter((call) => call.to >= from);
  return { lastMoment, traffic, calls: visibleCalls, cuts, maxLogLength };
}

/** Lists the requests. Open ones last until the time `now`. */
function callsOf({ record: { calls } }: Moment, now: number): readonly ChartClientRequest[] {
  return [
    ...recentCalls(calls, Infinity).map(({ request: { command }, at, end }) => ({
      command,
      from: at,
      to: end?.at ?? now,
      answer: end?.answer ?? null,
      isStale: end?.isStale ?? false,
    })),
    ...Array.from(calls.unsent, ({ command, at }) => ({
      command,
      from: at,
      to: at,
      answer: { error: 'no-leader' } as const,
    })),
  ];
}

function isolatedNodes(world: World): readonly NodeId[] {
  const [smallest = [], ...others] = findPartitionGroups(world).toSorted(
    (a, b) => a.length - b.length,
  );
  return others.length === 1 ? smallest : [];
}
