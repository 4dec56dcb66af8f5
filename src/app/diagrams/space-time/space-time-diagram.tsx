import { useMemo, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import {
  collectSpaceTimeData,
  type SpaceTimeData,
} from '../../../teaching/explain/space-time-data.js';
import { useApp, useNodeIds, useAppState } from '../../ui/app-context.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { findPartitionGroups } from '../../../core/simulation/partition-groups.js';
import { sortLanesByPartitionSide } from './partition-barriers.js';
import { clientIntervalsOf } from '../../../teaching/explain/client-intervals.js';
import { countClientLanes } from './client-interval-placement.js';
import { layOutSpaceTime } from './space-time-layout.js';
import { hasTooManyMessages, withoutConnectionErrors } from './element-placement.js';
import {
  isLongWindow,
  pastFractionFor,
  windowWithOverdraw,
  quantizeRenderTime,
} from './visible-window.js';
import { useSpaceTimeWords } from './diagram-words.js';
import { axisOf } from '../../../core/history/run-axis.js';
import { hidesRecordedFuture } from '../timeline/hidden-future.js';
import { playheadPosition } from '../timeline/time-window.js';
import { spaceTimeViewOf } from './space-time-view.js';
import { unfoldedRangesOf } from '../../store/playback/folds.js';
import { withoutEarlierRoutine } from './earlier-messages.js';
import { DiagramBody } from './diagram-body.js';
import './space-time-diagram.css';

/** In a window longer than this, in ms, only the lanes are drawn. Messages and events would be too dense to read. */
const MAX_DETAILED_WINDOW_MS = 4000;
const NO_TRAFFIC: Omit<SpaceTimeData, 'axis'> = {
  flights: [],
  important: new Set(),
  timers: [],
  events: [],
  partitions: [],
};

/**
 * The space-time diagram: a lane for each node, time from left to right, and messages as slanted lines between
 * lanes.
 */
export function SpaceTimeDiagram({ isPicture = false }: { readonly isPicture?: boolean }) {
  const { raftarium } = useApp();
  const words = useSpaceTimeWords();
  const ids = useNodeIds();
  const viewState = useAppState(
    ({ branch, preferences, runDescription, modeStack, liveSource, timeWindow, zoomedAt }) => ({
      branch,
      modeStack,
      preferences,
      runDescription,
      liveSource,
      timeWindow,
      zoomedAt,
    }),
    shallow,
  );
  const { branch: wholeBranch, timeWindow: zoomedWindow } = viewState;
  const isOverview = isPicture && zoomedWindow !== null;
  const earlyTip = useAppState((state) =>
    !isOverview && hidesRecordedFuture(state) ? state.moment : null,
  );
  const branch = useMemo(
    () => (earlyTip === null ? wholeBranch : { ...wholeBranch, tip: earlyTip }),
    [earlyTip, wholeBranch],
  );
  const showsCauses = useCausalChain() !== null;
  const [box, size] = useElementSize<HTMLDivElement>();
  const textSize = useRootFontSizePx();
  // Latency plays no part in events that were chosen by hand.
  const latencyMs = useAppState((state) => {
    const { events, settings } = state.moment.world;
    return axisOf(state.branch).hasSlot(events) ? 0 : settings.latency[1];
  });
  // The layout has room for hidden requests too, so that the lanes do not move when those appear.
  const allIntervals = useMemo(() => clientIntervalsOf(wholeBranch), [wholeBranch]);
  const intervals = useMemo(
    () => (earlyTip === null ? allIntervals : clientIntervalsOf(branch)),
    [allIntervals, branch, earlyTip],
  );
  const clientLanes = useMemo(() => countClientLanes(allIntervals), [allIntervals]);
  const pastFraction = pastFractionFor(allIntervals);
  const layout = useMemo(
    () => ({ ...layOutSpaceTime(ids, size, textSize, clientLanes), latencyMs, pastFraction }),
    [ids, size, textSize, clientLanes, latencyMs, pastFraction],
  );
  const [renderTime, setRenderTime] = useState(() =>
    quantizeRenderTime(playheadPosition(raftarium), false),
  );
  const view = useMemo(
    () => spaceTimeViewOf(viewState, layout, renderTime),
    [layout, renderTime, viewState],
  );
  const drawn = useMemo(() => windowWithOverdraw(view.shown, view.folding), [view]);
  const tooLong = view.shown[1] - view.shown[0] > MAX_DETAILED_WINDOW_MS;
  const time = useAppState(({ moment }) => moment.world.time);
  const traffic = useMemo(() => {
    if (tooLong) return { ...NO_TRAFFIC, axis: axisOf(branch) };
    const bands = view.bands.filter(([from, to]) => to > drawn[0] && from < drawn[1]);
    const all = withoutConnectionErrors(
      collectSpaceTimeData(raftarium.runSource(), branch, ...drawn, bands),
    );
    return isLongWindow(view.shown)
      ? withoutEarlierRoutine(all, time, unfoldedRangesOf(viewState))
      : all;
  }, [branch, drawn, raftarium, time, tooLong, view, viewState]);
  const sides = useDeepEqualSlice(({ moment }) => findPartitionGroups(moment.world));
  const grouped = useMemo(
    () => sortLanesByPartitionSide(layout, sides, traffic.partitions),
    [layout, sides, traffic],
  );
  return (
    <section
      className={`space-time ${showsCauses ? 'lit' : ''}`}
      aria-label={words.spaceTime.label}
    >
      <header>
        {(tooLong || hasTooManyMessages(traffic)) && <p>{words.spaceTime.closer}</p>}
        {zoomedWindow !== null && (
          <button type="button" onClick={() => raftarium.setTimeWindow(null)}>
            {words.spaceTime.follow}
          </button>
        )}
      </header>
      <div className="space-time-box" ref={box}>
        {size.width > 0 && (
          <DiagramBody
            {...{ branch, view, drawn, traffic, intervals, isOverview }}
            layout={grouped}
            endsAtPlayhead={earlyTip !== null}
            renderTime={zoomedWindow === null ? renderTime : null}
            onRenderTime={setRenderTime}
          />
        )}
      </div>
    </section>
  );
}
