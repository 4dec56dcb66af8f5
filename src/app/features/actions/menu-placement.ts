import type { Box } from '../../diagrams/stage/geometry.js';

/** In px, between a menu and its element or the edge of the window. */
const GAP = 8;

interface Surroundings {
  /** The menu should stay inside this box. */
  readonly region: Box;
  /** The menu must stay inside this one. */
  readonly viewport: Box;
  /** The menu should not cover these. */
  readonly obstacles: readonly Box[];
  /** The logs show what an action is for, so the menu would rather leave its element than cover them. */
  readonly logs?: Box | undefined;
  /** The menu stays below this edge if the window is high enough. */
  readonly headlineBottom?: number | undefined;
}

/** The place beside an element at which a menu of this size hides the least. */
export function placeMenuBeside(
  anchor: Box,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { region, viewport, obstacles, logs, headlineBottom = 0 }: Surroundings,
): Box {
  const [above, below] = [anchor.y - GAP - height, anchor.y + anchor.height + GAP];
  const [left, right] = [anchor.x - GAP - width, anchor.x + anchor.width + GAP];
  // Centred, or flush with either edge of the element.
  const corners = [0.5, 0, 1].flatMap((share) => {
    const x = anchor.x + share * (anchor.width - width);
    const y = anchor.y + share * (anchor.height - height);
    return [
      { x, y: above },
      { x, y: below },
      { x: right, y },
      { x: left, y },
    ];
  });
  // A lower place lets the topmost server's menu clear the tabs.
  corners.push(...[right, left].map((x) => ({ x, y: anchor.y + anchor.height / 2 })));
  const besideLogs =
    logs === undefined
      ? []
      : corners.flatMap(({ x, y }) => [
          { x: Math.min(x, logs.x - GAP - width), y },
          { x: Math.max(x, logs.x + logs.width + GAP), y },
          { x, y: Math.min(y, logs.y - GAP - height) },
          { x, y: Math.max(y, logs.y + logs.height + GAP) },
        ]);
  const places = [...corners, ...besideLogs].map(({ x, y }) => ({
    x: Math.max(GAP, Math.min(x, viewport.width - width - GAP)),
    y: Math.max(GAP, Math.min(Math.max(y, headlineBottom), viewport.height - height - GAP)),
    width,
    height,
  }));
  const clear = places.filter((place) => logs === undefined || overlap(place, logs) === 0);
  // Hiding the element itself is worst, and hiding a neighbour is worse than leaving the region.
  const cost = (place: Box) =>
    500 * overlap(place, anchor) +
    20 * obstacles.reduce((sum, obstacle) => sum + overlap(place, obstacle), 0) -
    overlap(place, region) +
    200 * distance(place, anchor);
  return (clear.length > 0 ? clear : places).reduce((best, place) =>
    cost(place) < cost(best) - 1 ? place : best,
  );
}

function distance(a: Box, b: Box): number {
  return Math.max(
    GAP,
    a.x - b.x - b.width,
    b.x - a.x - a.width,
    a.y - b.y - b.height,
    b.y - a.y - a.height,
  );
}

function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}
