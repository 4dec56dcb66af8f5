import { useLayoutEffect, type RefObject } from 'react';
import type { Window } from '../../store/state.js';
import { useApp } from '../../ui/app-context.js';
import { whenChanged } from '../../ui/frame-loop.js';
import { useInView } from '../timeline/use-in-view.js';
import { paceOf, type Layout } from './layout.js';
import { BEYOND, stepOf, windowAt } from './window.js';

export interface MovingParts {
  /** The whole picture. It slides to the left while it follows the playhead. */
  readonly sheet: RefObject<HTMLDivElement | null>;
  /** Clips the lanes at the present moment. Its content is moved back by the same distance. */
  readonly past: RefObject<HTMLDivElement | null>;
  readonly lanes: RefObject<SVGSVGElement | null>;
  /** Covers everything after the playhead. */
  readonly veil: RefObject<HTMLDivElement | null>;
  readonly playhead: RefObject<HTMLDivElement | null>;
}

/** Width of the past compared with the picture, so it always starts to the left of the picture. */
export const PAST = 3;
/** Minimum time between two drawings of the picture while the run plays, in real ms. */
const REDRAW_EVERY = 80;

/**
 * Updates everything that moves on each frame. Once the playhead leaves `drawnWindow`, `onRenderTime` gets the time for
 * which to draw the next picture.
 */
export function useMoving(
  { sheet, past, lanes, veil, playhead }: MovingParts,
  layout: Layout,
  drawn: Window,
  step: number | null,
  onStep: (step: number) => void,
): void {
  const { frames, raftarium } = useApp();
  const keepInView = useInView();
  useLayoutEffect(() => {
    const pace = paceOf(layout, drawn);
    const slide = (part: RefObject<HTMLElement | SVGElement | null>) =>
      whenChanged((px: number) => {
        if (part.current !== null) part.current.style.transform = `translateX(${px}px)`;
      });
    const [slideSheet, slideVeil, slidePlayhead] = [slide(sheet), slide(veil), slide(playhead)];
    const [slidePast, slideLanes] = [slide(past), slide(lanes)];
    const drawnAt = performance.now();
    return frames.add(({ moment, time }) => {
      const { branch, moment: published, playing } = raftarium.store.getState();
      keepInView(time);
      // Only published moments can be drawn.
      const news = moment === published ? Infinity : published.world.time + BEYOND;
      const wanted = stepOf(Math.min(time, news), playing);
      const mayDraw = !playing || performance.now() - drawnAt >= REDRAW_EVERY;
      if (step !== null && wanted !== step && mayDraw) onStep(wanted);
      const from = step === null ? drawn[0] : windowAt(time, layout)[0];
      const shift = Math.max(-BEYOND, Math.min(BEYOND, from - drawn[0]));
      const at = (ms: number) => Math.round((ms - drawn[0] - shift) * pace * 2) / 2;
      const now = Math.max(-20, Math.min(layout.width, at(time)));
      slideSheet(-shift * pace);
      const reached = at(Math.max(time, branch.tip.world.time)) + shift * pace;
      const end = Math.min(reached, 2 * layout.width) - PAST * layout.width;
      slidePast(end);
      slideLanes(-end);
      slideVeil(now);
      slidePlayhead(now);
    });
  }, [
    drawn,
    frames,
    keepInView,
    layout,
    onStep,
    lanes,
    past,
    playhead,
    raftarium,
    sheet,
    step,
    veil,
  ]);
}
