import type { ActionMark } from '../../../../teaching/comparison/action-marks.js';
import type { ComparedBranch } from '../../../../teaching/comparison/run-pair.js';
import type { MessageFlight } from '../../../../teaching/explain/message-flights.js';
import {
  collectSpaceTimeData,
  laneEventsOf,
  MAX_WINDOW_EVENTS,
  type SpaceTimeNodeEvent,
} from '../../../../teaching/explain/space-time-data.js';
import { durationBetween } from '../../../../core/history/event-age.js';
import type { Moment } from '../../../../core/history/moment.js';
import { axisOf, CLOCK_AXIS } from '../../../../core/history/run-axis.js';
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
  /** True if a delivery by hand skipped a delay meanwhile, so that the call has no duration. */
  readonly isByHand?: boolean;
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

/** Everything that the comparison draws of one run. Times are the run's own, except in `marks`. */
export interface ComparisonChartData {
  readonly window: readonly [from: number, to: number];
  /** How much later the run's times are than those of the comparison's clock, in ms. */
  readonly offset: number;
  readonly lastMoment: Moment;
  readonly events: readonly ChartEvent[];
  readonly flights: readonly MessageFlight[];
  readonly calls: readonly ChartClientRequest[];
  readonly cuts: readonly CutPeriod[];
  readonly marks: readonly ActionMark[];
  readonly maxLogLength: number;
}

/** In a chart that lasts longer than this many latencies, no screen is wide enough for the lines of messages. */
const MAX_LATENCIES_WITH_MESSAGES = 600;

/** Plays a run, and collects what happens between two times on the comparison's clock. Yields its progress from 0 to 1. */
export function* collectChartData(
  { run, branch, offset, marks = [] }: ComparedBranch & { readonly marks?: readonly ActionMark[] },
  start: number,
  end: number,
): Generator<number, ComparisonChartData> {
  const [from, to] = [start + offset, end + offset];
  const first = run.atTime(branch, from - 1);
  const cutChanges = [first.world];
  const events: ChartEvent[] = [];
  let lastMoment = first;
  let maxLogLength = 0;
  while (run.nextAt(branch, lastMoment) <= to) {
    lastMoment = run.next(branch, lastMoment);
    const { world } = lastMoment;
    if (world.cuts !== cutChanges.at(-1)?.cuts) cutChanges.push(world);
    if (world.time >= from) events.push(...laneEventsOf(lastMoment).filter(isChartEvent));
    maxLogLength = Math.max(maxLogLength, ...world.servers.map(({ node }) => node.log.length));
    yield Math.max(0, world.time - from) / (to - from);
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
  // Messages are left out if they are too many or too steep to draw, or if some were delivered by hand and so took no time.
  const played = run.branch(branch);
  const hasFlights =
    to - from <= MAX_LATENCIES_WITH_MESSAGES * lastMoment.world.settings.latency[0] &&
    axisOf(played) === CLOCK_AXIS &&
    lastMoment.world.events - first.world.events <= MAX_WINDOW_EVENTS;
  const flights = hasFlights ? collectSpaceTimeData(run, played, from - 1, to).flights : [];
  const calls = callsOf(lastMoment, to)
    .toSorted((a, b) => a.from - b.from)
    .filter((call) => call.to >= from);
  return {
    window: [from, to],
    offset,
    lastMoment,
    events,
    flights,
    calls,
    cuts,
    marks,
    maxLogLength,
  };
}

/** Lists the requests. Open ones last until the time `now`. */
function callsOf(
  { record: { calls }, deliveries }: Moment,
  now: number,
): readonly ChartClientRequest[] {
  return [
    ...recentCalls(calls, Infinity).map(({ request: { command }, at, event, end }) => ({
      command,
      from: at,
      to: end?.at ?? now,
      answer: end?.answer ?? null,
      isStale: end?.isStale ?? false,
      isByHand: end !== null && durationBetween({ at, event }, end, deliveries) === null,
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
