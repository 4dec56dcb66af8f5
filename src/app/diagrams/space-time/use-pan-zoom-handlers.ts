import { pointer } from 'd3';
import { useRef, type PointerEvent, type WheelEvent } from 'react';
import type { TimeWindow } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import {
  panTimeWindow,
  playheadPosition,
  fullTimelineLength,
  zoomTimeWindow,
} from '../timeline/time-window.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import { windowAroundPlayhead } from './visible-window.js';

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
export function usePanZoomHandlers(raftarium: Raftarium, layout: SpaceTimeLayout) {
  const drag = useRef<Drag | null>(null);
  const fingers = useRef(new Map<number, number>());

  function visibleWindow(): TimeWindow {
    const { timeWindow } = raftarium.store.getState();
    return timeWindow ?? windowAroundPlayhead(playheadPosition(raftarium), layout);
  }

  function positionAt(x: number): number {
    const [from, to] = visibleWindow();
    return from + ((x - layout.namesWidth) / layout.width) * (to - from);
  }

  function onWheel(event: WheelEvent): void {
    const { shiftKey, deltaX, deltaY } = event;
    const { timeWindow } = raftarium.store.getState();
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) {
      const fraction = Math.sign(deltaX + deltaY) * 0.15;
      const [from, to] = visibleWindow();
      if (timeWindow === null)
        raftarium.seekPosition(playheadPosition(raftarium) + fraction * (to - from));
      else panTimeWindow(raftarium, fraction);
      return;
    }
    if (timeWindow === null) raftarium.setTimeWindow(visibleWindow());
    zoomWithinRun(raftarium, deltaY > 0 ? 1.25 : 0.8, positionAt(pointer(event)[0]));
  }

  /** Two fingers zoom by the change of their distance. */
  function pinch(event: PointerEvent, x: number): void {
    const [other] = [...fingers.current].filter(([id]) => id !== event.pointerId);
    const before = fingers.current.get(event.pointerId);
    if (other === undefined || before === undefined) return;
    const distanceToOther = (at: number) => Math.max(MIN_PINCH_PX, Math.abs(at - other[1]));
    if (raftarium.store.getState().timeWindow === null) raftarium.setTimeWindow(visibleWindow());
    zoomWithinRun(
      raftarium,
      distanceToOther(before) / distanceToOther(x),
      positionAt((x + other[1]) / 2),
    );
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
    const [from, to] = visibleWindow();
    if (raftarium.store.getState().timeWindow === null) {
      raftarium.seekPosition(current.position - ((x - current.x) / layout.width) * (to - from));
    } else {
      panTimeWindow(raftarium, (current.lastX - x) / layout.width);
    }
    current.lastX = x;
  }

  function onPointerUp(event: PointerEvent): void {
    fingers.current.delete(event.pointerId);
    const current = drag.current;
    drag.current = null;
    const [x, y] = pointer(event);
    if (current === null || current.moved || y < layout.axisTop) return;
    raftarium.seekPosition(positionAt(x));
  }

  function onPointerCancel({ pointerId }: PointerEvent): void {
    fingers.current.delete(pointerId);
    drag.current = null;
  }

  return { onWheel, onPointerDown, onPointerMove, onPointerUp, onPointerCancel };
}

/** Zooms in or out, but never beyond the whole run. */
function zoomWithinRun(raftarium: Raftarium, factor: number, around: number): void {
  const before = raftarium.store.getState().timeWindow;
  zoomTimeWindow(raftarium, factor, around);
  if (before === null || raftarium.store.getState().timeWindow !== null) return;
  raftarium.setTimeWindow([
    0,
    fullTimelineLength(raftarium.store.getState(), playheadPosition(raftarium)),
  ]);
}
