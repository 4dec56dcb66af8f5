import { useLayoutEffect, type RefObject } from 'react';
import { useApp } from '../../ui/app-context.js';
import { skipUnchangedWrites } from '../../ui/frame-loop.js';
import { useKeepPlayheadInView } from '../timeline/use-keep-playhead-in-view.js';
import { pixelsPerMs, type SpaceTimeLayout } from './space-time-layout.js';
import { OVERDRAW_MS, quantizeRenderTime } from './visible-window.js';
import type { Moment } from '../../../core/history/moment.js';
import { axisOf } from '../../../core/history/run-axis.js';
import { playheadPositionOn } from '../../store/state/playhead.js';
import type { SpaceTimeView } from './space-time-view.js';

export interface AnimatedElementRefs {
  /** The whole picture. It slides to the left while it follows the playhead. */
  readonly drawing: RefObject<HTMLDivElement | null>;
  /**
   * The element that clips the lanes at the present moment. When it moves, `lanes` moves the opposite way, so the lanes
   * stay in place.
   */
  readonly past: RefObject<HTMLDivElement | null>;
  readonly lanes: RefObject<SVGSVGElement | null>;
  /** Covers everything after the playhead. */
  readonly veil: RefObject<HTMLDivElement | null>;
  readonly playhead: RefObject<HTMLDivElement | null>;
}

/**
 * The width of the `past` clip element, as a multiple of the picture's width. It ensures that the element starts left
 * of the picture.
 */
export const PAST_CLIP_WIDTH_FACTOR = 3;
/** Minimum time between two drawings of the picture while the run plays, in real ms. */
const REDRAW_INTERVAL_MS = 80;

/**
 * Updates everything that moves on each frame. Once the playhead has moved on, `onRenderTime` gets the position
 * for which to draw the next picture.
 */
export function usePlayheadAnimation(
  { drawing, past, lanes, veil, playhead }: AnimatedElementRefs,
  layout: SpaceTimeLayout,
  { shown: drawnWindow, shownAt, folding }: SpaceTimeView,
  renderTime: number | null,
  onRenderTime: (renderTime: number) => void,
  endsAtPlayhead: boolean,
): void {
  const { frames, raftarium } = useApp();
  const keepInView = useKeepPlayheadInView();
  useLayoutEffect(() => {
    const pxPerMs = pixelsPerMs(layout, drawnWindow);
    const slide = (part: RefObject<HTMLElement | SVGElement | null>) =>
      skipUnchangedWrites((px: number) => {
        if (part.current !== null) part.current.style.transform = `translateX(${px}px)`;
      });
    const [slideDrawing, slideVeil, slidePlayhead] = [slide(drawing), slide(veil), slide(playhead)];
    const [slidePast, slideLanes] = [slide(past), slide(lanes)];
    const drawnAt = performance.now();
    return frames.add((drawn) => {
      const { branch, moment: published, playing } = raftarium.store.getState();
      const axis = axisOf(branch);
      const positionOf = ({ world }: Moment): number => axis.positionOf(world.time, world.events);
      const position = playheadPositionOn(axis, drawn);
      keepInView(position);
      // Stay near the store's last published moment, because React cannot render later moments.
      const latestDrawable =
        drawn.moment === published ? Infinity : positionOf(published) + OVERDRAW_MS;
      const wanted = quantizeRenderTime(Math.min(position, latestDrawable), playing);
      const mayDraw = !playing || performance.now() - drawnAt >= REDRAW_INTERVAL_MS;
      if (renderTime !== null && wanted !== renderTime && mayDraw) onRenderTime(wanted);
      const [from] = shownAt(position);
      const shift = Math.max(-OVERDRAW_MS, Math.min(OVERDRAW_MS, from - drawnWindow[0]));
      const xAt = (at: number) =>
        Math.round((folding(at) - drawnWindow[0] - shift) * pxPerMs * 2) / 2;
      const playheadX = Math.max(-20, Math.min(layout.width, xAt(position)));
      slideDrawing(-shift * pxPerMs);
      const reached = endsAtPlayhead ? position : Math.max(position, positionOf(branch.tip));
      const reachedX = xAt(reached) + shift * pxPerMs;
      const end = Math.min(reachedX, 2 * layout.width) - PAST_CLIP_WIDTH_FACTOR * layout.width;
      slidePast(end);
      slideLanes(-end);
      slideVeil(playheadX);
      slidePlayhead(playheadX);
    });
  }, [
    drawnWindow,
    endsAtPlayhead,
    folding,
    shownAt,
    frames,
    keepInView,
    layout,
    onRenderTime,
    lanes,
    past,
    playhead,
    raftarium,
    drawing,
    renderTime,
    veil,
  ]);
}
