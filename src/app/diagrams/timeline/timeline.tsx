import { range } from 'd3';
import { useId, useMemo, type ReactNode } from 'react';
import { axisOf, type RunAxis } from '../../../core/history/run-axis.js';
import type { StoryEvent, StoryItem, StoryStop } from '../../../teaching/scenarios/story-items.js';
import { isItemReached } from '../../store/playback/scenario-stops.js';
import { useWords, useAppState, useScreenReaderState } from '../../ui/app-context.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { layOutTermSegments } from './term-segments.js';
import {
  placeTimelineEvents,
  placeTimelineStops,
  placeTicks,
  type PlacedTimelineMarker,
  type MarkerLabelGetter,
} from './marker-placement.js';
import { TermBand, TermLabels } from './term-band.js';
import { fullTimelineLength, timelineFoldingOf } from './time-window.js';
import { describeTimeline } from './timeline-description.js';
import { scaleClamped } from './linear-scale.js';
import {
  createTimeScale,
  layOutTimeline,
  type TimelineLayout,
  type TimeScale,
} from './timeline-layout.js';
import { ScenarioStopButtons, TimelineMarkers } from './timeline-markers.js';
import { TimelinePlayhead } from './timeline-playhead.js';
import { usePlayheadValue } from './use-playhead-value.js';
import { useScrubbing } from './use-scrubbing.js';
import { foldsOf, type Fold } from '../../store/playback/folds.js';
import { TimelineRequests } from './request-marks.js';

/**
 * The items that get markers: a scenario's stops or, if there are none, the run's main events. Both are sorted by time.
 */
export interface TimelineItems {
  readonly stops: readonly StoryStop[];
  readonly events: readonly StoryEvent[];
  readonly labelOf: MarkerLabelGetter;
  readonly onPress: (item: StoryItem) => void;
}

interface DrawingProps {
  readonly scale: TimeScale;
  readonly layout: TimelineLayout;
}

const useAxis = (): RunAxis => useAppState(({ branch }) => axisOf(branch));

/** Shows the whole run as one band of terms, with requests above it and markers under it. It is also the slider that moves the playhead. */
export function Timeline({ stops, events, labelOf, onPress }: TimelineItems) {
  const [box, size] = useElementSize<HTMLDivElement>();
  const textSize = useRootFontSizePx();
  const layout = useMemo(() => layOutTimeline(size, textSize), [size, textSize]);
  const zoomedWindow = useAppState((state) => state.timeWindow);
  const folding = useAppState((state) => timelineFoldingOf(state));
  const length = usePlayheadValue(fullTimelineLength);
  const scale = useMemo(
    () => createTimeScale(zoomedWindow ?? [0, folding.invert(length)], layout.edges, folding),
    [folding, layout, length, zoomedWindow],
  );
  const axis = useAxis();
  const descriptionId = useId();
  const hasStops = stops.length > 0;
  const current = useAppState((state) => stops.findLast((stop) => isItemReached(stop, state)));
  const placed = useMemo(() => {
    if (hasStops) return placeTimelineStops(stops, current, labelOf, scale, layout, axis);
    return layout.hasMarkerRow ? placeTimelineEvents(events, labelOf, scale, layout, axis) : [];
  }, [axis, current, events, hasStops, labelOf, layout, scale, stops]);
  // Show time ticks only when zoomed, because the timeline may then start later than 0.
  const showsTicks = zoomedWindow !== null && layout.hasMarkerRow;
  const ticks = useMemo(
    () => (showsTicks ? placeTicks(placed, scale, layout, axis) : []),
    [axis, layout, placed, scale, showsTicks],
  );
  return (
    <div className="timeline" ref={box}>
      <Scrubber {...{ scale, layout, placed, onPress, descriptionId }}>
        {size.width > 0 && (
          <svg width={size.width} height={size.height} aria-hidden="true">
            <CausesHighlight {...{ scale, layout }} />
            <TimelineRequests {...{ scale, layout, descriptionId }} />
            <Band {...{ scale, layout }} />
            <TimelineMarkers {...{ placed, ticks, current, layout }} />
          </svg>
        )}
      </Scrubber>
      {hasStops && layout.hasMarkerRow && (
        <ScenarioStopButtons {...{ placed, current, layout, labelOf, onPress }} />
      )}
    </div>
  );
}

function Scrubber({
  scale,
  layout,
  placed,
  onPress,
  descriptionId,
  children,
}: DrawingProps &
  Pick<TimelineItems, 'onPress'> & {
    readonly placed: readonly PlacedTimelineMarker[];
    readonly descriptionId: string;
    readonly children: ReactNode;
  }) {
  const words = useWords();
  const { moment, branch } = useScreenReaderState();
  return (
    <div
      className="scrubber"
      role="slider"
      tabIndex={0}
      aria-label={words.playback.timeline}
      aria-describedby={descriptionId}
      aria-valuemin={0}
      aria-valuemax={Math.max(branch.tip.world.time, moment.world.time)}
      aria-valuenow={moment.world.time}
      aria-valuetext={describeTimeline(moment.world, words)}
      {...useScrubbing(scale, layout, placed, onPress)}
    >
      {children}
    </div>
  );
}

function Band({ scale, layout }: DrawingProps) {
  const termPeriods = useAppState(({ branch }) => branch.tip.timeline.termPeriods);
  const lanes = useAppState(({ branch }) => branch.tip.timeline.lanes);
  const axis = useAxis();
  const folds = useAppState(foldsOf);
  const zoomedAt = useAppState((state) => state.zoomedAt);
  const pleats = useMemo(
    () => pleatsPath(folds, zoomedAt, axis, scale, layout),
    [axis, folds, layout, scale, zoomedAt],
  );
  const { edges, bandTop, bandHeight } = layout;
  const segments = useMemo(
    () => layOutTermSegments({ termPeriods, lanes }, scale, edges, axis),
    [axis, edges, lanes, scale, termPeriods],
  );
  return (
    <>
      <TermBand segments={segments} layout={layout} />
      {pleats !== '' && <path className="folds" d={pleats} />}
      <rect
        className="outline"
        x={edges[0] - 0.5}
        y={bandTop - 0.5}
        width={edges[1] - edges[0] + 1}
        height={bandHeight + 1}
        rx="2"
      />
      {axis.standstills.length > 0 && (
        <path className="standstills" d={standstillsPath(axis, scale, layout)} />
      )}
      <TimelinePlayhead scale={scale} layout={layout}>
        <TermLabels segments={segments} layout={layout} scale={scale} />
      </TimelinePlayhead>
    </>
  );
}

/** The distance between a fold's zigzag lines, in px. */
const PLEAT_PX = 4;

/** Returns zigzag lines across the band, wherever it is folded before the time `until`. */
function pleatsPath(
  folds: readonly Fold[],
  until: number,
  axis: RunAxis,
  scale: TimeScale,
  { bandTop, bandHeight }: TimelineLayout,
): string {
  const x = (position: number): number => scaleClamped(scale, position);
  const zigzag = `l2,${bandHeight / 4}l-2,${bandHeight / 4}`.repeat(2);
  return folds
    .flatMap(({ from, to }) => {
      const start = axis.positionOf(from);
      return range(x(start), x(start + Math.min(to, until) - from) - 2, PLEAT_PX);
    })
    .map((left) => `M${left.toFixed(1)},${bandTop}${zigzag}`)
    .join('');
}

/** Returns a line above each visible part of the band in which the clock stood still. */
function standstillsPath(axis: RunAxis, scale: TimeScale, { bandTop }: TimelineLayout): string {
  const x = (position: number): number => scaleClamped(scale, position);
  return axis.standstills.map(({ from, to }) => `M${x(from)},${bandTop - 3}H${x(to)}`).join('');
}

/** Space around the highlighted period, in px. */
const HIGHLIGHT_PADDING_PX = 6;

/** The period from the first cause of an explained event to the event itself. */
function CausesHighlight({ scale, layout }: DrawingProps) {
  const steps = useCausalChain()?.steps;
  const axis = useAxis();
  if (steps === undefined) return null;
  const xOf = (i: number) => scale(axis.positionOf(steps.at(i)?.at ?? 0, steps.at(i)?.event));
  const x = xOf(0) - HIGHLIGHT_PADDING_PX;
  const until = xOf(-1) + HIGHLIGHT_PADDING_PX;
  return <rect className="lit-time" x={x} width={until - x} height={layout.height} />;
}
