import { useLayoutEffect, useRef, type RefObject } from 'react';
import { useApp } from '../../ui/app-context.js';
import { findNodePlacement, type StageGeometry } from '../../diagrams/stage/geometry.js';

/** The same timing as for a change of role. */
const MOTION = { duration: 240, easing: 'cubic-bezier(.2,0,0,1)' };

/**
 * Animates servers to their new positions while the run plays or the user selects members. The ref is for a child of
 * the stage.
 */
export function useNodeMoveAnimationRef(geometry: StageGeometry): RefObject<HTMLDivElement | null> {
  const { store } = useApp().raftarium;
  const child = useRef<HTMLDivElement>(null);
  const previousGeometry = useRef(geometry);
  useLayoutEffect(() => {
    const [before, stage] = [previousGeometry.current, child.current?.parentElement];
    previousGeometry.current = geometry;
    const { playing, tool } = store.getState();
    const isResized = before.width !== geometry.width || before.height !== geometry.height;
    if (!stage || before === geometry || isResized || !(playing || tool?.name === 'members'))
      return;
    if (window.matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const disc of stage.querySelectorAll<SVGElement>('[data-node]')) {
      const [from, to] = [before, geometry].map((one) =>
        findNodePlacement(one, disc.dataset['node'] ?? ''),
      );
      if (!from || !to) continue;
      disc.parentElement?.animate(
        { transform: [`translate(${from.x - to.x}px,${from.y - to.y}px)`, 'none'] },
        MOTION,
      );
    }
    for (const layer of stage.querySelectorAll('.moving, .links, .member-labels')) {
      layer.animate({ opacity: [0, 0, 1] }, MOTION.duration);
    }
  }, [geometry, store]);
  return child;
}
