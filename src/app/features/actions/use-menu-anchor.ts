import { useEffect, useRef, type RefObject } from 'react';
import type { Box } from '../../diagrams/stage/geometry.js';
import type { DiagramSelection } from '../../store/app-state.js';
import { placeMenuBeside } from './menu-placement.js';

/** The selected element, in the cluster or in the space-time diagram. */
const ANCHOR_SELECTORS: Readonly<Record<DiagramSelection['kind'], string>> = {
  node: '[data-node][aria-pressed="true"], .lane-names [aria-pressed="true"]',
  clients: '.clients[aria-pressed="true"]',
  link: '.pressable-link[aria-pressed="true"]',
  message: '.selected:is(.message, .way)',
};

const OBSTACLE_SELECTOR = '[data-node], .node text, .lane-names button, [role="tab"]';

/**
 * Keeps a menu beside the selected element, which it looks for in the menu's parent. A click elsewhere dismisses the
 * menu. If the element was pressed with a key, the focus moves into the menu, and back afterwards.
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
    const findAnchor = () => region.querySelector<SVGElement>(ANCHOR_SELECTORS[kind]);
    let opener: SVGElement | null = null;
    const observer = new ResizeObserver(() => {
      const anchor = findAnchor();
      if (anchor === null) return;
      moveBeside(menu, anchor, region);
      if (opener !== null || !anchor.matches(':focus-visible')) return;
      opener = anchor;
      menu.querySelector('button')?.focus({ preventScroll: true });
    });
    // A message is marked as selected in the next frame.
    const frame = requestAnimationFrame(() => {
      // An invisible menu must not hold the clock.
      if (findAnchor() === null || menu.offsetWidth === 0) dismiss();
      observer.observe(menu);
      observer.observe(region);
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
  const { x, y } = placeMenuBeside(boxOfAnchor(anchor), menu.getBoundingClientRect(), {
    region: region.getBoundingClientRect(),
    viewport: { x: 0, y: 0, width, height },
    logs: menu.ownerDocument.querySelector('.log-view .log-rows')?.getBoundingClientRect(),
    headlineBottom: menu.ownerDocument
      .querySelector('.regions > .sentence')
      ?.getBoundingClientRect().bottom,
    obstacles: [...region.querySelectorAll(OBSTACLE_SELECTOR)].map((element) =>
      element.getBoundingClientRect(),
    ),
  });
  Object.assign(menu.style, { left: `${x}px`, top: `${y}px`, visibility: 'visible' });
}

/** The size of the part of a line that its menu leaves free, in px. */
const LINE_ANCHOR_SIZE = 28;

/** A slanted line has a large box, so its menu is placed beside its middle. */
function boxOfAnchor(anchor: Element): Box {
  const box = anchor.getBoundingClientRect();
  if (!anchor.matches('.pressable-link, .way')) return box;
  return {
    x: box.x + (box.width - LINE_ANCHOR_SIZE) / 2,
    y: box.y + (box.height - LINE_ANCHOR_SIZE) / 2,
    width: LINE_ANCHOR_SIZE,
    height: LINE_ANCHOR_SIZE,
  };
}
