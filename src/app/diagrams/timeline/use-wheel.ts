import { pointer } from 'd3';
import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import { isEmbedded } from '../../ui/is-embedded.js';

interface WheelHandlers {
  /** Moves the view to the right by this many px. */
  readonly pan: (px: number) => void;
  /** Multiplies the visible length by a factor, around a point `x` px from the element's left edge. */
  readonly zoom: (factor: number, x: number) => void;
}

/** The px in one unit of each `deltaMode`: a pixel, a line and a page. */
const PX_PER_UNIT = [1, 33, 100] as const;
/** A mouse wheel's notch scrolls about this far, and zooms by this factor. */
const NOTCH = { px: 100, factor: 1.25 } as const;

/**
 * Returns a ref for an element that pans and zooms by the distance that a wheel or a trackpad has moved. In a frame,
 * it zooms only with Ctrl or a pinch.
 */
export function useWheel({ pan, zoom }: WheelHandlers): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  const onWheel = useEffectEvent((event: WheelEvent): void => {
    const unit = PX_PER_UNIT[event.deltaMode] ?? 1;
    const [dx, dy] = [event.deltaX * unit, event.deltaY * unit];
    const isSideways = event.shiftKey || Math.abs(dx) > Math.abs(dy);
    // In a frame, the wheel is left to the host page, so that the reader can scroll past the frame.
    if (isEmbedded() && !event.ctrlKey && !isSideways) return;
    // Otherwise the wheel also scrolls the page, a pinch zooms it, and a sideways swipe leaves it.
    event.preventDefault();
    if (isSideways) pan(Math.abs(dx) > Math.abs(dy) ? dx : dy);
    else zoom(event.ctrlKey ? pinchFactor(dy) : NOTCH.factor ** (dy / NOTCH.px), pointer(event)[0]);
  });
  useEffect(() => {
    const target = element.current;
    // React's own wheel listener is passive, so it cannot prevent the default action.
    target?.addEventListener('wheel', onWheel, { passive: false });
    return () => target?.removeEventListener('wheel', onWheel);
  }, []);
  return element;
}

/**
 * Browsers report a trackpad's pinch as a wheel event with Ctrl, whose distance is 100 times the factor's logarithm.
 * The limits keep a real wheel with Ctrl from zooming by more than a notch.
 */
const pinchFactor = (px: number): number =>
  Math.max(1 / NOTCH.factor, Math.min(NOTCH.factor, Math.exp(px / 100)));
