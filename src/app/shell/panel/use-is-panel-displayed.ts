import { useEffect, useRef, useState, type RefObject } from 'react';
import { useAppState } from '../../ui/app-context.js';
import { createResizeObserver } from '../../ui/resize-observer.js';
import { panelDisplayOf } from '../layout/page-layout.js';

/** Returns a ref for the panel, and whether it is displayed. The style sheets hide a closed panel in some windows only. */
export function useIsPanelDisplayed(): readonly [RefObject<HTMLDivElement | null>, boolean] {
  const ref = useRef<HTMLDivElement>(null);
  const [hasBox, setHasBox] = useState(true);
  const isOpen = useAppState((state) => panelDisplayOf(state) !== 'closed');
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const observer = createResizeObserver(element, () => setHasBox(element.clientWidth > 0));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, isOpen || hasBox];
}
