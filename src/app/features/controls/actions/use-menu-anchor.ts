import { useEffect, useRef, type RefObject } from 'react';
import type { Box } from '../../../diagrams/stage/geometry.js';
import type { DiagramSelection } from '../../../store/state/app-state.js';
import { placeMenuBeside } from './menu-placement.js';
import { createResizeObserver } from '../../../ui/resize-observer.js';

/** CSS selectors for the selected element of each kind, in the cluster diagram or the space-time diagram. Other views set `data-menu-anchor`. */
const ANCHOR_SELECTORS: Readonly<Record<DiagramSelection['kind'], string>> = {
  node: '[data-node][aria-pressed="true"], .lane-names [aria-pressed="true"]',
  clients: '.clients[aria-pressed="true"]',
  link: '.pressable-link[aria-pressed="true"]',
  message: '.selected:is(.message, .way)',
};

const OBSTACLE_SELECTOR =
  '[data-node], .stage text, .lane-names button, [role="tab"], .way.selected';

/** The parts of the page that a menu should not cover, most important first. */
const KEPT_FREE_SELECTORS = [
  '.regions > .headline-bar, .lesson-card',
  '.page > .bar',
  '.transport > .buttons',
  '.transport',
  '.log-view .log-rows',
  '.node.selected .role',
  '.timer-handle',
];

/**
 * Keeps a menu beside the selected element, which must be inside the menu's parent. A click elsewhere dismisses the
 * menu. If the user selected the element with the keyboard, the focus moves into the menu, and returns when the menu
 * closes.
 */
export function useMenuAnchor(
  kind: DiagramSelection['kind'],
  dismiss: () => void,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { current: menu } = ref;
    const region = menu?.parentElement;
    if (menu === null || region == null) return undefined;
    const page = menu.ownerDocument;
    // While Space-time loads, the hidden cluster diagram is still in the DOM, so skip elements that are not laid out.
    const findAnchor = (): SVGElement | null =>
      [
        ...region.querySelectorAll<SVGElement>(`${ANCHOR_SELECTORS[kind]}, [data-menu-anchor]`),
      ].find((element) => element.getClientRects().length > 0) ?? null;
    let opener: SVGElement | null = null;
    const observer = createResizeObserver(menu, () => {
      const anchor = findAnchor();
      if (anchor === null) return;
      moveBeside(menu, anchor, region);
      if (opener !== null || !anchor.matches(':focus-visible')) return;
      opener = anchor;
      // Focus the menu and not its first button, so that pressing Enter again does not crash a server by accident.
      menu.focus({ preventScroll: true });
    });
    // Wait one frame, because a message's element gets its `selected` class only in the next frame.
    const frame = requestAnimationFrame(() => {
      // Dismiss a menu that cannot be shown, or it would keep playback paused.
      if (findAnchor() === null || menu.offsetWidth === 0) dismiss();
      observer.observe(menu);
      observer.observe(region);
      // An SVG resizes one render after its region, so observe it too.
      for (const drawing of region.querySelectorAll('svg')) observer.observe(drawing);
    });
    const onPointerDown = (event: PointerEvent) => {
      const path = event.composedPath();
      if (!path.some((target) => target === menu || target === findAnchor())) dismiss();
    };
    page.addEventListener('pointerdown', onPointerDown);
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      page.removeEventListener('pointerdown', onPointerDown);
      if (page.activeElement === page.body) opener?.focus({ preventScroll: true });
    };
  }, [kind, dismiss]);
  return ref;
}

function moveBeside(menu: HTMLElement, anchor: Element, region: Element): void {
  const { clientWidth: width, clientHeight: height } = menu.ownerDocument.documentElement;
  const [size, room] = [menu.getBoundingClientRect(), region.getBoundingClientRect()];
  const { x, y } = placeMenuBeside(boxOfAnchor(anchor, room, size), size, {
    region: room,
    viewport: { x: 0, y: 0, width, height },
    keptFree: KEPT_FREE_SELECTORS.flatMap((selector) => boxesIn(menu.ownerDocument, selector)),
    obstacles: boxesIn(region, OBSTACLE_SELECTOR),
  });
  Object.assign(menu.style, { left: `${x}px`, top: `${y}px`, visibility: 'visible' });
}

function boxesIn(parent: ParentNode, selector: string): Box[] {
  return [...parent.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
}

/**
 * The fraction of a space-time lane's width that the server's menu must not cover. The rest is mostly beyond the
 * playhead.
 */
const LANE_SHARE = 0.9;

/** The size in px of the area in the middle of a selected link or message line that the menu must not cover. */
const LINE_ANCHOR_SIZE = 28;

/** Returns the box beside which a menu is placed. */
function boxOfAnchor(anchor: Element, region: Box, menu: Box): Box {
  const box = anchor.getBoundingClientRect();
  // Anchor a wide menu to the lane itself. Beside the server's name, the menu would hide most of the lane.
  if (anchor.matches('.lane-names *') && menu.width > region.width / 2) {
    // If the menu is also tall, extend the anchor to the diagram's full height. Above or below the lane, the menu would
    // hide most of the diagram.
    const { y, height } = menu.height > 0.6 * region.height ? region : box;
    return { x: box.x, y, width: LANE_SHARE * region.width, height };
  }
  if (!anchor.matches('.pressable-link, .way')) return box;
  // Anchor the menu to the middle of the line, because a slanted line has a large bounding box.
  return {
    x: box.x + (box.width - LINE_ANCHOR_SIZE) / 2,
    y: box.y + (box.height - LINE_ANCHOR_SIZE) / 2,
    width: LINE_ANCHOR_SIZE,
    height: LINE_ANCHOR_SIZE,
  };
}
