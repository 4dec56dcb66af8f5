import { Suspense, useEffect, useMemo, useRef, type PointerEvent, type WheelEvent } from 'react';
import type { RunTimeline } from '../../../core/history/timeline.js';
import { lessonProgressOf, type AppState, type TimeWindow } from '../../store/app-state.js';
import { useApp, useWords, useAppState, useScreenReaderState } from '../../ui/app-context.js';
import { branchDisplayName } from '../../ui/branch-name.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import { TEXT_UPDATE_INTERVAL_MS, skipUnchanged, type FrameCallback } from '../../ui/frame-loop.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { pointerPositionIn } from '../../ui/css-zoom.js';
import { drawTimeline } from './draw-timeline.js';
import { describeTimeline } from './timeline-description.js';
import { layOutTimeline, timelineLaneY, createTimeScale } from './timeline-layout.js';
import { createCanvasPainter } from './canvas-painter.js';
import { otherBranchRanges } from './branch-lines.js';
import { findMarkNear } from './visible-spans.js';
import { useKeepPlayheadInView } from './use-keep-playhead-in-view.js';
import { panTimeWindow, effectiveTimeWindow, zoomTimeWindow } from './time-window.js';
import { loadCauses, TimelineCauseHighlights } from '../../features/causes/lazy.js';
import { BookmarkButtons } from './bookmarks.js';

/** In the past, the picture is drawn again once the playhead has moved this many px. */
const REDRAW_STEP_PX = 4;
/**
 * While the run grows, the picture is drawn this many px ahead, as if nothing else happened, and drawn again once
 * half of them are used. The part ahead is veiled.
 */
const OVERDRAW_PX = 128;
/** Minimum distance of a drag that begins at a mark, in px. */
const MIN_DRAG_PX = 8;
/** Pulling the timeline up by this many em opens the space-time diagram. */
const PULL_UP_EM = 3;

/**
 * An overview of the whole run on a canvas: terms as bands, a lane for each node, other branches, and marks below,
 * as far as they fit. It is also a slider: press or drag to jump, turn the wheel to zoom, or pull it up for the
 * space-time diagram.
 */
export function TimelineView() {
  const words = useWords();
  const { frames, raftarium } = useApp();
  const branches = useAppState((state) => state.branches);
  const zoomedWindow = useAppState((state) => state.timeWindow);
  const branchId = useAppState((state) => state.branch.id);
  const [box, size] = useElementSize<HTMLDivElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const playhead = useRef<SVGPolygonElement>(null);
  const veil = useRef<SVGPolygonElement>(null);
  const pressed = useRef<{ readonly event: number; readonly x: number } | null>(null);
  const keepInView = useKeepPlayheadInView();
  // One for each node that the run ever had, in any of its clusters.
  const ids = useAppState(
    ({ branch: { tip } }) =>
      tip.timeline.lanes.map((_, i) => tip.world.servers[i]?.id ?? `S${i + 1}`),
    (before, now) => before.join() === now.join(),
  );
  const causalChain = useCausalChain();
  const subject = useAppState((state) => state.subject);
  const textSize = useTextSize();

  // Only the visible branch grows.
  const branchLines = useMemo(
    () =>
      otherBranchRanges(raftarium.run(), branches, branchId).map(({ branch, from, to }) => ({
        name: branchDisplayName(branch, words),
        from,
        to,
      })),
    [branches, branchId, raftarium, words],
  );

  const layout = useMemo(
    () => layOutTimeline(size, textSize, ids.length, branchLines.length),
    [branchLines, ids, size, textSize],
  );
  const { left } = layout;

  useEffect(() => {
    const paint = createCanvasPainter(canvas.current, size);
    if (paint === null) return undefined;
    const scaleOf = memoizeScale(left, size.width);
    const bottom = layout.pitch > 0 ? timelineLaneY(layout, ids.length - 0.5) : layout.bandHeight;
    const writePlayhead = skipUnchanged((px: number) => {
      const isOutside = px < left - 1 || px > size.width;
      playhead.current?.setAttribute('points', isOutside ? '' : playheadPoints(px, size.height));
    });
    const writeVeil = skipUnchanged((px: number) => {
      const from = Math.max(left, px);
      veil.current?.setAttribute(
        'points',
        from < size.width
          ? `${from},0 ${size.width},0 ${size.width},${bottom} ${from},${bottom}`
          : '',
      );
    });
    const movePlayhead: FrameCallback = ({ time }) => {
      const state = raftarium.store.getState();
      const window = effectiveTimeWindow(zoomedWindow, Math.max(time, state.branch.tip.world.time));
      keepInView(time);
      const x = Math.round(scaleOf(window)(time));
      writePlayhead(x);
      // A lesson must not reveal what comes next.
      const isVeiled = isExtendingRun(state, time) || lessonProgressOf(state.tool) !== undefined;
      writeVeil(isVeiled ? x : size.width);
    };
    let drawnTimeline: RunTimeline | null = null;
    let drawnViolationAt: number | null = null;
    let drawnX = -Infinity;
    let drawnEnd = 0;
    let drawnOverdraw = 0;
    const redrawCanvas: FrameCallback = ({ time }) => {
      const state = raftarium.store.getState();
      const { branch, playing } = state;
      const { timeline, safety } = branch.tip;
      const violationAt = safety.violations[0]?.at ?? null;
      const reached = Math.max(time, branch.tip.world.time);
      const window = effectiveTimeWindow(zoomedWindow, reached);
      const scale = scaleOf(window);
      const overdrawPx = isExtendingRun(state, time) ? OVERDRAW_PX : 0;
      const x = scale(time);
      const threshold = overdrawPx > 0 ? overdrawPx / 2 : playing ? REDRAW_STEP_PX : 0.5;
      const moved =
        Math.abs(x - drawnX) >= threshold || window[1] !== drawnEnd || overdrawPx !== drawnOverdraw;
      if (timeline === drawnTimeline && violationAt === drawnViolationAt && !moved) return;
      drawnTimeline = timeline;
      drawnViolationAt = violationAt;
      drawnX = x;
      drawnEnd = window[1];
      drawnOverdraw = overdrawPx;
      const scene = {
        timeline,
        time,
        end: reached,
        overdrawPx,
        scale,
        layout,
        words,
        ids,
        branchLines,
        violationAt,
      };
      paint((pen) => drawTimeline(pen, scene));
    };
    const unsubscribers = [
      frames.add(movePlayhead),
      frames.add(redrawCanvas, TEXT_UPDATE_INTERVAL_MS),
    ];
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  }, [zoomedWindow, branchLines, frames, ids, keepInView, layout, left, raftarium, size, words]);

  /** The scale of the visible part, and a position in it, in px. */
  function locatePointer(event: PointerEvent | WheelEvent) {
    const { time } = raftarium.playhead();
    const window = effectiveTimeWindow(
      zoomedWindow,
      Math.max(time, raftarium.branch().tip.world.time),
    );
    const scale = createTimeScale(window, left, size.width);
    return { scale, ...pointerPositionIn(event.currentTarget, event) };
  }

  function onPointerDown(event: PointerEvent<HTMLDivElement>): void {
    if (event.buttons !== 1) return;
    const { scale, x, y } = locatePointer(event);
    const isAtMarks = y > size.height - layout.marksHeight;
    const mark = isAtMarks ? findMarkNear(raftarium.branch().tip.timeline, scale, x) : null;
    event.currentTarget.setPointerCapture(event.pointerId);
    pressed.current = mark === null ? null : { event: mark.event, x };
    if (mark === null) raftarium.seekTime(scale.invert(x));
    else raftarium.seekEvent(mark.event);
  }

  /** A press on a mark explains its event, unless it became a drag. */
  function onPointerUp(): void {
    const mark = pressed.current;
    pressed.current = null;
    if (mark === null) return;
    void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, mark.event));
  }

  function onPointerMove(event: PointerEvent<HTMLDivElement>): void {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const { scale, x, y } = locatePointer(event);
    if (pressed.current !== null && Math.abs(x - pressed.current.x) < MIN_DRAG_PX) return;
    pressed.current = null;
    // A thumb drifts upwards, so touch never opens the space-time diagram.
    if (event.pointerType === 'touch' || y > -PULL_UP_EM * textSize) {
      raftarium.seekTime(scale.invert(x));
      return;
    }
    event.currentTarget.releasePointerCapture(event.pointerId);
    raftarium.showView('space-time');
  }

  function onWheel(event: WheelEvent<HTMLDivElement>): void {
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      panTimeWindow(raftarium, Math.sign(event.deltaX + event.deltaY) * 0.15);
    } else {
      const { scale, x } = locatePointer(event);
      zoomTimeWindow(raftarium, event.deltaY > 0 ? 1.25 : 0.8, scale.invert(x));
    }
  }

  const throttledState = useScreenReaderState();
  const { world } = throttledState.moment;
  return (
    <>
      <Suspense>
        {subject?.marks !== undefined && (
          <BookmarkButtons subject={subject} left={left} width={size.width} />
        )}
      </Suspense>
      <div className="timeline" ref={box}>
        <div
          className="scrubber"
          role="slider"
          tabIndex={0}
          aria-label={words.playback.timeline}
          aria-valuemin={0}
          aria-valuemax={Math.max(throttledState.branch.tip.world.time, world.time)}
          aria-valuenow={world.time}
          aria-valuetext={describeTimeline(world, words)}
          onPointerDown={onPointerDown}
          onPointerMove={onPointerMove}
          onPointerUp={onPointerUp}
          onWheel={onWheel}
          onDoubleClick={() => raftarium.setTimeWindow(null)}
        >
          <Suspense>
            {causalChain !== null && size.width > 0 && (
              <TimelineCauseHighlights trail={causalChain} ids={ids} layout={layout} />
            )}
          </Suspense>
          <canvas ref={canvas} aria-hidden="true" />
          <svg className="playhead" width={size.width} height={size.height} aria-hidden="true">
            <rect width={size.width} height={size.height} fill="transparent" />
            <polygon className="veil" ref={veil} />
            <polygon ref={playhead} />
          </svg>
        </div>
      </div>
    </>
  );
}

/**
 * True if the playhead is at the end of a playing run. A paused or stopped run shows flags and steps beyond the
 * playhead.
 */
function isExtendingRun({ playing, branch: { tip } }: AppState, time: number): boolean {
  return playing && time >= tip.world.time && tip.safety.violations.length === 0;
}

/** A vertical line with a handle on top; its height is in px. */
function playheadPoints(x: number, height: number): string {
  const at = (dx: number, y: number) => `${x + dx},${y}`;
  return [
    at(-8, 0),
    at(8, 0),
    at(8, 8),
    at(1, 13),
    at(1, height),
    at(-1, height),
    at(-1, 13),
    at(-8, 8),
  ].join(' ');
}

/** The scale for a window. The last one is kept, because creating it takes longer than using it. */
function memoizeScale(
  left: number,
  width: number,
): (window: TimeWindow) => ReturnType<typeof createTimeScale> {
  let [from, to] = [NaN, NaN];
  let scale = createTimeScale([0, 1], left, width);
  return (window) => {
    if (window[0] !== from || window[1] !== to) {
      [from, to] = window;
      scale = createTimeScale(window, left, width);
    }
    return scale;
  };
}
