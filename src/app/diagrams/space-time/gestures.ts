import { useRef, type PointerEvent, type WheelEvent } from 'react';
import type { Window } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { endOf, pan, windowOf, zoom } from '../timeline/window.js';
import { pointIn } from '../../ui/zoom.js';
import type { Layout } from './layout.js';
import { windowAt } from './window.js';

/** Maximum movement of a press, in px. Anything longer is a drag. */
const STILL = 4;
/** Fingers closer than this, in px, count as this far apart, so that the zoom has limits. */
const LEAST_APART = 20;

/** A press or a drag, and where it started, in px and in ms. */
interface Drag {
  readonly x: number;
  readonly time: number;
  last: number;
  moved: boolean;
}

/**
 * The wheel and two fingers zoom. Dragging moves the visible part of the run or, if the picture follows the playhead, the playhead.
 * Pressing the time axis jumps there.
 */
export function useGestures(raftarium: Raftarium, layout: Layout) {
  const drag = useRef<Drag | null>(null);
  const fingers = useRef(new Map<number, number>());

  function seen(): Window {
    const { window } = raftarium.store.getState();
    return window ?? windowAt(raftarium.playhead().time, layout);
  }

  function timeAt(x: number): number {
    const [from, to] = seen();
    return from + ((x - layout.names) / layout.width) * (to - from);
  }

  function onWheel(event: WheelEvent): void {
    const { shiftKey, deltaX, deltaY } = event;
    const { window } = raftarium.store.getState();
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) {
      const share = Math.sign(deltaX + deltaY) * 0.15;
      const [from, to] = seen();
      if (window === null) raftarium.seekTime(raftarium.playhead().time + share * (to - from));
      else pan(raftarium, share);
      return;
    }
    if (window === null) raftarium.look(seen());
    zoomWithin(raftarium, deltaY > 0 ? 1.25 : 0.8, timeAt(pointIn(event.currentTarget, event).x));
  }

  /** Two fingers zoom by the change of their distance. */
  function pinch(event: PointerEvent, x: number): void {
    const [other] = [...fingers.current].filter(([id]) => id !== event.pointerId);
    const before = fingers.current.get(event.pointerId);
    if (other === undefined || before === undefined) return;
    const apart = (at: number) => Math.max(LEAST_APART, Math.abs(at - other[1]));
    if (raftarium.store.getState().window === null) raftarium.look(seen());
    zoomWithin(raftarium, apart(before) / apart(x), timeAt((x + other[1]) / 2));
    fingers.current.set(event.pointerId, x);
  }

  function onPointerDown(event: PointerEvent): void {
    if (event.pointerType === 'touch') {
      fingers.current.set(event.pointerId, pointIn(event.currentTarget, event).x);
      if (fingers.current.size > 1) {
        drag.current = null;
        return;
      }
    }
    if (event.button !== 0) return;
    const { time } = raftarium.playhead();
    const { x } = pointIn(event.currentTarget, event);
    drag.current = { x, time, last: x, moved: false };
  }

  function onPointerMove(event: PointerEvent): void {
    if (fingers.current.size > 1) {
      pinch(event, pointIn(event.currentTarget, event).x);
      return;
    }
    const now = drag.current;
    if (now === null || event.buttons !== 1) return;
    const { x } = pointIn(event.currentTarget, event);
    if (!now.moved && Math.abs(x - now.x) <= STILL) return;
    if (!now.moved) event.currentTarget.setPointerCapture(event.pointerId);
    now.moved = true;
    const [from, to] = seen();
    if (raftarium.store.getState().window === null) {
      raftarium.seekTime(now.time - ((x - now.x) / layout.width) * (to - from));
    } else {
      pan(raftarium, (now.last - x) / layout.width);
    }
    now.last = x;
  }

  function onPointerUp(event: PointerEvent): void {
    fingers.current.delete(event.pointerId);
    const now = drag.current;
    drag.current = null;
    const { x, y } = pointIn(event.currentTarget, event);
    if (now === null || now.moved || y < layout.axis) return;
    raftarium.seekTime(timeAt(x));
  }

  function onPointerCancel({ pointerId }: PointerEvent): void {
    fingers.current.delete(pointerId);
    drag.current = null;
  }

  return { onWheel, onPointerDown, onPointerMove, onPointerUp, onPointerCancel };
}

/** Zooms in or out, but never beyond the whole run. */
function zoomWithin(raftarium: Raftarium, factor: number, around: number): void {
  const before = raftarium.store.getState().window;
  zoom(raftarium, factor, around);
  if (before === null || raftarium.store.getState().window !== null) return;
  const end = endOf(raftarium);
  raftarium.look(windowOf(null, end));
}
