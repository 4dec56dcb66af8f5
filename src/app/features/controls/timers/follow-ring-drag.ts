import type { Raftarium } from '../../../store/store.js';
import { moveRingDrag, type RingDrag } from './ring-drag.js';
import { isAtMoment, momentIdOf } from '../../../store/state/moment-id.js';

interface DragListeners {
  readonly onMove: (drag: RingDrag) => void;
  /** Receives the drag as it was last shown, or null if it was cancelled. */
  readonly onEnd: (drag: RingDrag | null) => void;
}

/**
 * Follows a pressed pointer until it is released, and holds the run's clock meanwhile. Escape cancels the drag, and so
 * does anything that moves the playhead. Returns a function that cancels it.
 */
export function followRingDrag(
  raftarium: Raftarium,
  handle: HTMLElement,
  pointerId: number,
  start: RingDrag,
  { onMove, onEnd }: DragListeners,
): () => void {
  let drag = start;
  const listeners = new AbortController();
  const { signal } = listeners;
  const cancel = (): void => end(null);
  const place = () => ({ branch: raftarium.branch(), moment: raftarium.playhead().moment });
  const releaseClock = raftarium.holdClockForMenu(cancel);
  const { time } = raftarium.playhead();
  const startedAt = momentIdOf(place());
  const unsubscribe = raftarium.store.subscribe(() => {
    if (!isAtMoment(place(), startedAt) || raftarium.playhead().time !== time) cancel();
  });

  function end(result: RingDrag | null): void {
    if (signal.aborted) return;
    listeners.abort();
    unsubscribe();
    releaseClock();
    onEnd(result);
  }

  function onPointerEvent(event: PointerEvent): void {
    if (event.pointerId !== pointerId) return;
    if (event.type !== 'pointermove') return end(event.type === 'pointerup' ? drag : null);
    drag = moveRingDrag(drag, { x: event.clientX, y: event.clientY });
    onMove(drag);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    cancel();
  }

  handle.setPointerCapture(pointerId);
  for (const type of ['pointermove', 'pointerup', 'pointercancel', 'lostpointercapture'] as const)
    handle.addEventListener(type, onPointerEvent, { signal });
  handle.ownerDocument.defaultView?.addEventListener('keydown', onKeyDown, {
    capture: true,
    signal,
  });
  return cancel;
}
