import { useRef, type PointerEvent } from 'react';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import './drag-handle.css';

/** Minimum distance of a swipe, in px. */
const MIN_SWIPE_PX = 12;

/**
 * On a narrow page, a click or a swipe up expands the open panel or sheet over the cluster. A swipe down shrinks or
 * closes it.
 */
export function PanelDragHandle() {
  const words = useWords().sheets;
  const { raftarium } = useApp();
  const isExpanded = useAppState((state) => state.isPanelExpanded);
  const startY = useRef<number | null>(null);

  function onPointerDown(event: PointerEvent): void {
    startY.current = event.clientY;
    event.currentTarget.setPointerCapture(event.pointerId);
  }

  function onPointerUp({ clientY }: PointerEvent): void {
    const deltaY = clientY - (startY.current ?? clientY);
    if (Math.abs(deltaY) < MIN_SWIPE_PX) return;
    startY.current = null;
    if (deltaY < 0 || isExpanded) raftarium.setPanelExpanded(deltaY < 0);
    else if (raftarium.store.getState().sheet !== null) raftarium.toggleSheet(null);
    else raftarium.selectTab('log');
  }

  return (
    <button
      type="button"
      className="grabber"
      aria-label={isExpanded ? words.smaller : words.larger}
      onPointerDown={onPointerDown}
      onPointerUp={onPointerUp}
      onClick={({ detail }) => {
        // After a swipe, a mouse also clicks.
        if (detail === 0 || startY.current !== null) raftarium.setPanelExpanded(!isExpanded);
      }}
    />
  );
}
