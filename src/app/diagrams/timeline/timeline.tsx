import { Suspense, useEffect, useMemo, useRef, type PointerEvent, type WheelEvent } from 'react';
import type { Timeline } from '../../../core/history/timeline.js';
import { lessonProgressOf, type State, type Window } from '../../store/state.js';
import { useApp, useMessages, useSlice, useTold } from '../../ui/app-context.js';
import { branchName } from '../../ui/branch-name.js';
import { useExplained } from '../../ui/use-explained.js';
import { READABLE, whenChanged, type Draw } from '../../ui/frame-loop.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { pointIn } from '../../ui/zoom.js';
import { draw } from './drawing.js';
import { timelineInWords } from './in-words.js';
import { layOut, middleOf, scaleFor } from './layout.js';
import { painterFor } from './pen.js';
import { coursesBeside } from './branch-lines.js';
import { markAt } from './spans.js';
import { useInView } from './use-in-view.js';
import { pan, windowOf, zoom } from './window.js';
import { loadCauses, LitTimeline } from '../../features/causes/lazy.js';
import { Bookmarks } from './bookmarks.js';

/** In the past, the picture is drawn again once the playhead has moved this many px. */
const FINE = 4;
/**
 * While the run grows, the picture is drawn this many px ahead, as if nothing else happened, and drawn again once
 * half of them are used. The part ahead is veiled.
 */
const AHEAD = 128;
/** Minimum distance of a drag that begins at a mark, in px. */
const DRAG = 8;
/** Pulling the timeline up by this many em opens the space-time diagram. */
const PULL = 3;

/**
 * An overview of the whole run on a canvas: terms as bands, a lane for each node, other branches, and marks below,
 * as far as they fit. It is also a slider: press or drag to jump, turn the wheel to zoom, or pull it up for the
 * space-time diagram.
 */
export function TimelineView() {
  const words = useMessages();
  const { frames, raftarium } = useApp();
  const branches = useSlice((state) => state.branches);
  const chosen = useSlice((state) => state.window);
  const here = useSlice((state) => state.branch.id);
  const [box, size] = useSize<HTMLDivElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const playhead = useRef<SVGPolygonElement>(null);
  const veil = useRef<SVGPolygonElement>(null);
  const pressed = useRef<{ readonly event: number; readonly x: number } | null>(null);
  const keepInView = useInView();
  // One for each node that the run ever had, in any of its clusters.
  const ids = useSlice(
    ({ branch: { tip } }) =>
      tip.timeline.lanes.map((_, i) => tip.world.servers[i]?.id ?? `S${i + 1}`),
    (before, now) => before.join() === now.join(),
  );
  const explained = useExplained();
  const subject = useSlice((state) => state.subject);
  const textSize = useTextSize();

  // Only the visible branch grows.
  const courses = useMemo(
    () =>
      coursesBeside(raftarium.run(), branches, here).map(({ branch, from, to }) => ({
        name: branchName(branch, words),
        from,
        to,
      })),
    [branches, here, raftarium, words],
  );

  const layout = useMemo(
    () => layOut(size, textSize, ids.length, courses.length),
    [courses, ids, size, textSize],
  );
  const { left } = layout;

  useEffect(() => {
    const paint = painterFor(canvas.current, size);
    if (paint === null) return undefined;
    const scaleOf = lastScale(left, size.width);
    const bottom = layout.pitch > 0 ? middleOf(layout, ids.length - 0.5) : layout.band;
    const writePlayhead = whenChanged((px: number) => {
      const out = px < left - 1 || px > size.width;
      playhead.current?.setAttribute('points', out ? '' : playheadAt(px, size.height));
    });
    const writeVeil = whenChanged((px: number) => {
      const from = Math.max(left, px);
      veil.current?.setAttribute(
        'points',
        from < size.width
          ? `${from},0 ${size.width},0 ${size.width},${bottom} ${from},${bottom}`
          : '',
      );
    });
    const glide: Draw = ({ time }) => {
      const state = raftarium.store.getState();
      const window = windowOf(chosen, Math.max(time, state.branch.tip.world.time));
      keepInView(time);
      const x = Math.round(scaleOf(window)(time));
      writePlayhead(x);
      // A lesson must not reveal what comes next.
      const isVeiled = grows(state, time) || lessonProgressOf(state.tool) !== undefined;
      writeVeil(isVeiled ? x : size.width);
    };
    let drawnFor: Timeline | null = null;
    let drawnStop: number | null = null;
    let drawnTo = -Infinity;
    let drawnEnd = 0;
    let drawnAhead = 0;
    const picture: Draw = ({ time }) => {
      const state = raftarium.store.getState();
      const { branch, playing } = state;
      const { timeline, safety } = branch.tip;
      const stopped = safety.violations[0]?.at ?? null;
      const reached = Math.max(time, branch.tip.world.time);
      const window = windowOf(chosen, reached);
      const scale = scaleOf(window);
      const ahead = grows(state, time) ? AHEAD : 0;
      const x = scale(time);
      const far = ahead > 0 ? ahead / 2 : playing ? FINE : 0.5;
      const moved = Math.abs(x - drawnTo) >= far || window[1] !== drawnEnd || ahead !== drawnAhead;
      if (timeline === drawnFor && stopped === drawnStop && !moved) return;
      drawnFor = timeline;
      drawnStop = stopped;
      drawnTo = x;
      drawnEnd = window[1];
      drawnAhead = ahead;
      const run = {
        timeline,
        time,
        end: reached,
        ahead,
        scale,
        layout,
        words,
        ids,
        courses,
        stopped,
      };
      paint((pen) => draw(pen, run));
    };
    const stops = [frames.add(glide), frames.add(picture, READABLE)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [chosen, courses, frames, ids, keepInView, layout, left, raftarium, size, words]);

  /** The scale of the visible part, and a position in it, in px. */
  function placeOf(event: PointerEvent | WheelEvent) {
    const { time } = raftarium.playhead();
    const window = windowOf(chosen, Math.max(time, raftarium.branch().tip.world.time));
    const scale = scaleFor(window, left, size.width);
    return { scale, ...pointIn(event.currentTarget, event) };
  }

  function press(event: PointerEvent<HTMLDivElement>): void {
    if (event.buttons !== 1) return;
    const { scale, x, y } = placeOf(event);
    const isAtMarks = y > size.height - layout.marks;
    const mark = isAtMarks ? markAt(raftarium.branch().tip.timeline, scale, x) : null;
    event.currentTarget.setPointerCapture(event.pointerId);
    pressed.current = mark === null ? null : { event: mark.event, x };
    if (mark === null) raftarium.seekTime(scale.invert(x));
    else raftarium.seek(mark.event);
  }

  /** A press on a mark explains its event, unless it became a drag. */
  function release(): void {
    const mark = pressed.current;
    pressed.current = null;
    if (mark === null) return;
    void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, mark.event));
  }

  function scrub(event: PointerEvent<HTMLDivElement>): void {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const { scale, x, y } = placeOf(event);
    if (pressed.current !== null && Math.abs(x - pressed.current.x) < DRAG) return;
    pressed.current = null;
    // A thumb drifts upwards, so touch never opens the space-time diagram.
    if (event.pointerType === 'touch' || y > -PULL * textSize) {
      raftarium.seekTime(scale.invert(x));
      return;
    }
    event.currentTarget.releasePointerCapture(event.pointerId);
    raftarium.show('space-time');
  }

  function turn(event: WheelEvent<HTMLDivElement>): void {
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      pan(raftarium, Math.sign(event.deltaX + event.deltaY) * 0.15);
    } else {
      const { scale, x } = placeOf(event);
      zoom(raftarium, event.deltaY > 0 ? 1.25 : 0.8, scale.invert(x));
    }
  }

  const told = useTold();
  const { world } = told.moment;
  return (
    <>
      <Suspense>
        {subject?.marks !== undefined && (
          <Bookmarks subject={subject} left={left} width={size.width} />
        )}
      </Suspense>
      <div className="timeline" ref={box}>
        <div
          className="scrubber"
          role="slider"
          tabIndex={0}
          aria-label={words.transport.timeline}
          aria-valuemin={0}
          aria-valuemax={Math.max(told.branch.tip.world.time, world.time)}
          aria-valuenow={world.time}
          aria-valuetext={timelineInWords(world, words)}
          onPointerDown={press}
          onPointerMove={scrub}
          onPointerUp={release}
          onWheel={turn}
          onDoubleClick={() => raftarium.look(null)}
        >
          <Suspense>
            {explained !== null && size.width > 0 && (
              <LitTimeline trail={explained} ids={ids} layout={layout} />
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
function grows({ playing, branch: { tip } }: State, time: number): boolean {
  return playing && time >= tip.world.time && tip.safety.violations.length === 0;
}

/** A vertical line with a handle on top; its height is in px. */
function playheadAt(x: number, height: number): string {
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
function lastScale(left: number, width: number): (window: Window) => ReturnType<typeof scaleFor> {
  let [from, to] = [NaN, NaN];
  let scale = scaleFor([0, 1], left, width);
  return (window) => {
    if (window[0] !== from || window[1] !== to) {
      [from, to] = window;
      scale = scaleFor(window, left, width);
    }
    return scale;
  };
}
