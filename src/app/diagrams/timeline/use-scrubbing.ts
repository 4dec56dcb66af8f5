import { least, pointer } from 'd3';
import { useRef, type ComponentProps } from 'react';
import { useApp } from '../../ui/app-context.js';
import type { PlacedTimelineMarker } from './marker-placement.js';
import { panTimeWindow, timelineFoldingOf, zoomTimeWindow } from './time-window.js';
import type { TimelineLayout, TimeScale } from './timeline-layout.js';
import { useWheel } from './use-wheel.js';

/**
 * A press within this many px of a marker's centre clicks the marker. If the pointer then moves this far, the press
 * becomes a drag.
 */
const HIT_RADIUS_PX = 10;

/**
 * Returns the timeline's event handlers. A press or drag seeks, the wheel zooms, and a double click shows the whole
 * run.
 */
export function useScrubbing(
  scale: TimeScale,
  { edges, bandTop, bandHeight, hasMarkerRow }: TimelineLayout,
  markers: readonly PlacedTimelineMarker[],
  onPress: (item: PlacedTimelineMarker['item']) => void,
): ComponentProps<'div'> {
  const { raftarium } = useApp();
  const pressed = useRef<PlacedTimelineMarker | null>(null);
  // A touch seeks only once it moves sideways or ends, because the user may be scrolling a page that embeds this one.
  const touchStartX = useRef<number | null>(null);
  const ref = useWheel({
    pan: (px) => panTimeWindow(raftarium, px / (edges[1] - edges[0])),
    zoom(factor, x) {
      const folding = timelineFoldingOf(raftarium.store.getState());
      zoomTimeWindow(raftarium, factor, folding(scale.invert(x)));
    },
  });
  return {
    ref,
    onPointerDown(event) {
      if (event.buttons !== 1) return;
      const [x, y] = pointer(event);
      const isAtMarkers = !hasMarkerRow || y > bandTop + bandHeight;
      const near = markers.filter(
        (marker) => isAtMarkers && Math.abs(marker.x - x) <= HIT_RADIUS_PX,
      );
      event.currentTarget.setPointerCapture(event.pointerId);
      pressed.current = least(near, (marker) => Math.abs(marker.x - x)) ?? null;
      touchStartX.current = event.pointerType === 'touch' ? x : null;
      if (pressed.current === null && touchStartX.current === null)
        raftarium.seekPosition(scale.invert(x));
    },
    onPointerMove(event) {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
      const [x] = pointer(event);
      const startX = pressed.current?.x ?? touchStartX.current;
      if (startX !== null && Math.abs(x - startX) <= HIT_RADIUS_PX) return;
      touchStartX.current = null;
      pressed.current = null;
      raftarium.seekPosition(scale.invert(x));
    },
    onPointerUp() {
      if (pressed.current !== null) onPress(pressed.current.item);
      else if (touchStartX.current !== null)
        raftarium.seekPosition(scale.invert(touchStartX.current));
      touchStartX.current = null;
      pressed.current = null;
    },
    onDoubleClick: () => raftarium.setTimeWindow(null),
  };
}
