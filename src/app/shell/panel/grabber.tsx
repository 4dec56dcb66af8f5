import { useRef, type PointerEvent } from 'react';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import './grabber.css';

/** Minimum distance of a swipe, in px. */
const SWIPE = 12;

/**
 * On a narrow page, a click or a swipe up expands the open panel or sheet over the cluster. A swipe down shrinks or
 * closes it.
 */
export function Grabber() {
  const words = useMessages().sheets;
  const { raftarium } = useApp();
  const tall = useSlice((state) => state.tall);
  const from = useRef<number | null>(null);

  function onPointerDown(event: PointerEvent): void {
    from.current = event.clientY;
    event.currentTarget.setPointerCapture(event.pointerId);
  }

  function onPointerUp({ clientY }: PointerEvent): void {
    const by = clientY - (from.current ?? clientY);
    if (Math.abs(by) < SWIPE) return;
    from.current = null;
    if (by < 0 || tall) raftarium.pull(by < 0);
    else if (raftarium.store.getState().sheet !== null) raftarium.unfold(null);
    else raftarium.turnTo('log');
  }

  return (
    <button
      type="button"
      className="grabber"
      aria-label={tall ? words.smaller : words.larger}
      onPointerDown={onPointerDown}
      onPointerUp={onPointerUp}
      onClick={({ detail }) => {
        // After a swipe, a mouse also clicks.
        if (detail === 0 || from.current !== null) raftarium.pull(!tall);
      }}
    />
  );
}
