import type { Box } from '../../../diagrams/stage/geometry.js';
import type { Size } from '../../../ui/use-element-size.js';

/** Minimum distance from the element and from the window's edge. */
const GAP_PX = 10;

/**
 * Positions a tooltip on the first side of `box` that has room, and always within the window. 'beside' tries right,
 * left, below, above. 'below' tries below, above, right, left. If no side has room, the tooltip goes in the box's lower
 * right corner.
 */
export function positionTooltip(
  box: Box,
  tooltip: Size,
  window: Size,
  preferredSide: 'beside' | 'below' = 'beside',
): { x: number; y: number } {
  const middle = {
    x: box.x + (box.width - tooltip.width) / 2,
    y: box.y + (box.height - tooltip.height) / 2,
  };
  const beside = [
    { x: box.x + box.width + GAP_PX, y: middle.y },
    { x: box.x - GAP_PX - tooltip.width, y: middle.y },
  ];
  const stacked = [
    { x: middle.x, y: box.y + box.height + GAP_PX },
    { x: middle.x, y: box.y - GAP_PX - tooltip.height },
  ];
  const clampToWindow = (x: number, y: number) => ({
    x: clamp(x, window.width - tooltip.width),
    y: clamp(y, window.height - tooltip.height),
  });
  const places = preferredSide === 'beside' ? [...beside, ...stacked] : [...stacked, ...beside];
  for (const { x, y } of places) {
    const position = clampToWindow(x, y);
    if (!overlap({ ...position, ...tooltip }, box)) return position;
  }
  return clampToWindow(
    box.x + box.width - tooltip.width - GAP_PX,
    box.y + box.height - tooltip.height - GAP_PX,
  );
}

function clamp(value: number, max: number): number {
  return Math.max(GAP_PX, Math.min(value, max - GAP_PX));
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
