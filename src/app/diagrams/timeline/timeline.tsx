import { useMemo, type ReactNode } from 'react';
import { storyTime } from '../../store/scenario-stops.js';
import { useWords, useAppState, useScreenReaderState } from '../../ui/app-context.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { layOutTermSegments } from './term-segments.js';
import {
  placeTimelineEvents,
  placeTimelineStops,
  placeTicks,
  type PlacedItem,
  type TimelineItem,
} from './mark-placement.js';
import { TermBand, TermLabels } from './term-band.js';
import { fullTimelineLengthMs } from './time-window.js';
import { describeTimeline } from './timeline-description.js';
import {
  createTimeScale,
  layOutTimeline,
  type TimelineLayout,
  type TimeScale,
} from './timeline-layout.js';
import { ScenarioStopButtons, TimelineMarks } from './timeline-marks.js';
import { TimelinePlayhead } from './timeline-playhead.js';
import { usePlayheadValue } from './use-playhead-value.js';
import { useScrubbing } from './use-scrubbing.js';

interface Props {
  /** Either a scenario's stops or the run's main events, earliest first. */
  readonly items: readonly TimelineItem[];
}

interface DrawingProps {
  readonly scale: TimeScale;
  readonly layout: TimelineLayout;
}

/** The whole run as one band of terms, with marks under it. It is also the slider that moves the playhead. */
export function Timeline({ items }: Props) {
  const [box, size] = useElementSize<HTMLDivElement>();
  const textSize = useRootFontSizePx();
  const layout = useMemo(() => layOutTimeline(size, textSize), [size, textSize]);
  const zoomedWindow = useAppState((state) => state.timeWindow);
  const length = usePlayheadValue(fullTimelineLengthMs);
  const scale = useMemo(
    () => createTimeScale(zoomedWindow ?? [0, length], layout.edges),
    [layout, length, zoomedWindow],
  );
  const hasStops = items[0]?.kind === 'stop';
  const current = useAppState((state) =>
    hasStops ? items.findLast(({ at }) => at <= storyTime(state)) : undefined,
  );
  const placed = useMemo(() => {
    if (hasStops) return placeTimelineStops(items, current, scale, layout);
    return layout.hasMarkRow ? placeTimelineEvents(items, scale, layout) : [];
  }, [current, hasStops, items, layout, scale]);
  // A zoomed band no longer starts at 0, so it needs times.
  const showsTicks = zoomedWindow !== null && layout.hasMarkRow;
  const ticks = useMemo(
    () => (showsTicks ? placeTicks(placed, scale, layout) : []),
    [layout, placed, scale, showsTicks],
  );
  return (
    <div className="timeline" ref={box}>
      <Scrubber {...{ scale, layout, placed }}>
        {size.width > 0 && (
          <svg width={size.width} height={size.height} aria-hidden="true">
            <CausesHighlight {...{ scale, layout }} />
            <Band {...{ scale, layout }} />
            <TimelineMarks {...{ placed, ticks, current, layout }} />
          </svg>
        )}
      </Scrubber>
      {hasStops && layout.hasMarkRow && <ScenarioStopButtons {...{ placed, current, layout }} />}
    </div>
  );
}

function Scrubber({
  scale,
  layout,
  placed,
  children,
}: DrawingProps & { readonly placed: readonly PlacedItem[]; readonly children: ReactNode }) {
  const words = useWords();
  const { moment, branch } = useScreenReaderState();
  return (
    <div
      className="scrubber"
      role="slider"
      tabIndex={0}
      aria-label={words.playback.timeline}
      aria-valuemin={0}
      aria-valuemax={Math.max(branch.tip.world.time, moment.world.time)}
      aria-valuenow={moment.world.time}
      aria-valuetext={describeTimeline(moment.world, words)}
      {...useScrubbing(scale, layout, placed)}
    >
      {children}
    </div>
  );
}

function Band({ scale, layout }: DrawingProps) {
  const termPeriods = useAppState(({ branch }) => branch.tip.timeline.termPeriods);
  const lanes = useAppState(({ branch }) => branch.tip.timeline.lanes);
  const { edges, bandTop, bandHeight } = layout;
  const segments = useMemo(
    () => layOutTermSegments({ termPeriods, lanes }, scale, edges),
    [edges, lanes, scale, termPeriods],
  );
  return (
    <>
      <TermBand segments={segments} layout={layout} />
      <rect
        className="outline"
        x={edges[0] - 0.5}
        y={bandTop - 0.5}
        width={edges[1] - edges[0] + 1}
        height={bandHeight + 1}
        rx="2"
      />
      <TimelinePlayhead scale={scale} layout={layout}>
        <TermLabels segments={segments} layout={layout} scale={scale} />
      </TimelinePlayhead>
    </>
  );
}

/** Space around the highlighted period, in px. */
const HIGHLIGHT_PADDING_PX = 6;

/** The period from the first cause of an explained event to the event itself. */
function CausesHighlight({ scale, layout }: DrawingProps) {
  const steps = useCausalChain()?.steps;
  if (steps === undefined) return null;
  const x = scale(steps[0]?.at ?? 0) - HIGHLIGHT_PADDING_PX;
  const until = scale(steps.at(-1)?.at ?? 0) + HIGHLIGHT_PADDING_PX;
  return <rect className="lit-time" x={x} width={until - x} height={layout.height} />;
}
