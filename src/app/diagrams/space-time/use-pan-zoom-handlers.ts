import { pointer } from 'd3';
import { useRef, type PointerEvent } from 'react';
import type { TimeWindow } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import {
  panTimeWindow,
  playheadPosition,
  fullTimelineLength,
  windowAt,
  zoomTimeWindow,
} from '../timeline/time-window.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import type { SpaceTimeView } from './space-time-view.js';
import { useWheel } from '../timeline/use-wheel.js';

/** Maximum movement of a press, in px. Anything longer is a drag. */
const MAX_PRESS_MOVE_PX = 4;
/** Fingers closer than this, in px, count as this far apart, so that the zoom has limits. */
const MIN_PINCH_PX = 20;

/** A press or a drag, and where it started, in px and on the run's axis. */
interface Drag {
  readonly x: number;
  readonly position: number;
  lastX: number;
  moved: boolean;
}

/**
 * Returns the diagram's pointer handlers. The wheel and a pinch zoom, and a press on the time axis seeks. A drag moves
 * the playhead if the diagram follows the playhead, and otherwise pans the diagram.
 */
export function usePanZoomHandlers(
  raftarium: Raftarium,
  layout: SpaceTimeLayout,
  { folding, shownAt }: SpaceTimeView,
) {
  const drag = useRef<Drag | null>(null);
  const fingers = useRef(new Map<number, number>());

  const isZoomed = (): boolean => raftarium.store.getState().timeWindow !== null;

  /** The offsets of the picture's edges. Several wheel events can change the zoom before the next render. */
  function visibleWindow(): TimeWindow {
    const { timeWindow } = raftarium.store.getState();
    if (timeWindow === null) return shownAt(playheadPosition(raftarium));
    return [folding(timeWindow[0]), folding(timeWindow[1])];
  }

  function offsetAt(x: number): number {
    const [from, to] = visibleWindow();
    return from + ((x - layout.namesWidth) / layout.width) * (to - from);
  }

  function seekByPixels(position: number, px: number): void {
    raftarium.seekPosition(folding.invert(folding(position) + offsetAt(px) - offsetAt(0)));
  }

  function pan(px: number): void {
    if (isZoomed()) panTimeWindow(raftarium, px / layout.width, folding);
    else seekByPixels(playheadPosition(raftarium), px);
  }

  /** Zooms in or out, but never beyond the whole run. */
  function zoom(factor: number, x: number): void {
    const [from, to] = visibleWindow();
    if (!isZoomed()) raftarium.setTimeWindow(windowAt(from, to - from, folding));
    zoomTimeWindow(raftarium, factor, offsetAt(x), folding);
    if (isZoomed()) return;
    const state = raftarium.store.getState();
    const length = fullTimelineLength(state, playheadPosition(raftarium), folding);
    raftarium.setTimeWindow(windowAt(0, length, folding));
  }

  const ref = useWheel({ pan, zoom });

  /** Two fingers zoom by the change of their distance. */
  function pinch(event: PointerEvent, x: number): void {
    const [other] = [...fingers.current].filter(([id]) => id !== event.pointerId);
    const before = fingers.current.get(event.pointerId);
    if (other === undefined || before === undefined) return;
    const distanceToOther = (at: number) => Math.max(MIN_PINCH_PX, Math.abs(at - other[1]));
    zoom(distanceToOther(before) / distanceToOther(x), (x + other[1]) / 2);
    fingers.current.set(event.pointerId, x);
  }

  function onPointerDown(event: PointerEvent): void {
    if (event.pointerType === 'touch') {
      fingers.current.set(event.pointerId, pointer(event)[0]);
      if (fingers.current.size > 1) {
        drag.current = null;
        return;
      }
    }
    if (event.button !== 0) return;
    const position = playheadPosition(raftarium);
    const [x] = pointer(event);
    drag.current = { x, position, lastX: x, moved: false };
  }

  function onPointerMove(event: PointerEvent): void {
    if (fingers.current.size > 1) {
      pinch(event, pointer(event)[0]);
      return;
    }
    const current = drag.current;
    if (current === null || event.buttons !== 1) return;
    const [x] = pointer(event);
    if (!current.moved && Math.abs(x - current.x) <= MAX_PRESS_MOVE_PX) return;
    if (!current.moved) event.currentTarget.setPointerCapture(event.pointerId);
    current.moved = true;
    if (isZoomed()) pan(current.lastX - x);
    else seekByPixels(current.position, current.x - x);
    current.lastX = x;
  }

  function onPointerUp(event: PointerEvent): void {
    fingers.current.delete(event.pointerId);
    const current = drag.current;
    drag.current = null;
    const [x, y] = pointer(event);
    if (current === null || current.moved || y < layout.axisTop) return;
    raftarium.seekPosition(folding.invert(offsetAt(x)));
  }

  function onPointerCancel({ pointerId }: PointerEvent): void {
    fingers.current.delete(pointerId);
    drag.current = null;
  }

  return { ref, onPointerDown, onPointerMove, onPointerUp, onPointerCancel };
}
