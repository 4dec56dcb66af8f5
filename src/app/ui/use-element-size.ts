import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { createResizeObserver } from './resize-observer.js';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The current layout size of an element in px, or 0 × 0 before the first layout. */
export function useElementSize<E extends Element>(): readonly [RefObject<E | null>, Size] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => {
      const { width, height } = element.getBoundingClientRect();
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    const observer = createResizeObserver(element, measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
