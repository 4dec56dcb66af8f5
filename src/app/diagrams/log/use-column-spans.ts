import { useLayoutEffect, useState, type RefObject } from 'react';
import type { ColumnSpan, LogGeometry } from './annotation-geometry.js';
import { createResizeObserver } from '../../ui/resize-observer.js';

const NO_SPAN: ColumnSpan = { left: 0, width: 0 };

const spanOf = (element: HTMLElement | null | undefined): ColumnSpan =>
  element ? { left: element.offsetLeft, width: element.offsetWidth } : NO_SPAN;

/** Measures the positions of the rows' columns on the axis. `track` is the part of the axis above the cells. */
export function useColumnSpans(track: RefObject<HTMLElement | null>): LogGeometry['spans'] {
  const [spans, setSpans] = useState({
    term: NO_SPAN,
    vote: NO_SPAN,
    cells: NO_SPAN,
    row: NO_SPAN,
  });
  useLayoutEffect(() => {
    const cells = track.current;
    if (cells === null) return undefined;
    const sibling = (selector: string) => cells.parentElement?.querySelector<HTMLElement>(selector);
    const measure = () =>
      setSpans({
        term: spanOf(sibling('.log-term')),
        vote: spanOf(sibling('.log-vote')),
        cells: spanOf(cells),
        row: spanOf(cells.parentElement),
      });
    measure();
    const observer = createResizeObserver(cells, measure);
    observer.observe(cells);
    return () => observer.disconnect();
  }, [track]);
  return spans;
}
