import { sum } from 'd3';
import { useLayoutEffect, useState, type RefObject } from 'react';
import { isSameJson } from '../../../core/util/same-json.js';
import type { ColumnSpan, LogGeometry } from './annotation-geometry.js';
import type { SideColumnNeeds } from './side-columns.js';
import { createResizeObserver } from '../../ui/resize-observer.js';

const NO_SPAN: ColumnSpan = { left: 0, width: 0 };

const spanOf = (element: HTMLElement | null | undefined): ColumnSpan =>
  element ? { left: element.offsetLeft, width: element.offsetWidth } : NO_SPAN;

/** The layout of the axis. The style sheets say how many side columns fit, and how wide they are. */
interface AxisLayout extends Pick<SideColumnNeeds, 'allowed' | 'widthEm'> {
  readonly spans: LogGeometry['spans'];
  /** The width of the entries and the side columns together, in px. */
  readonly room: number;
}

const UNMEASURED: AxisLayout = {
  spans: { term: NO_SPAN, vote: NO_SPAN, cells: NO_SPAN, row: NO_SPAN },
  room: 0,
  allowed: 2,
  widthEm: { votes: 0, commit: 0 },
};

/** Measures the rows' columns on the axis. `track` is the part of the axis above the cells. */
export function useAxisLayout(track: RefObject<HTMLElement | null>): AxisLayout {
  const [layout, setLayout] = useState(UNMEASURED);
  useLayoutEffect(() => {
    const [cells, axis] = [track.current, track.current?.parentElement];
    if (!cells || !axis) return undefined;
    const measure = (): void => {
      const style = getComputedStyle(axis);
      const numberOf = (name: string): number => Number(style.getPropertyValue(name));
      const tracks = cells.offsetWidth > 0 ? style.gridTemplateColumns.split(' ') : [];
      const measured = {
        spans: {
          term: spanOf(axis.querySelector<HTMLElement>('.log-term')),
          vote: spanOf(axis.querySelector<HTMLElement>('.log-vote')),
          cells: spanOf(cells),
          row: spanOf(axis),
        },
        room: Math.round(sum(tracks.slice(-3), (size) => Number.parseFloat(size))),
        allowed: numberOf('--side-columns'),
        widthEm: { votes: numberOf('--votes-em'), commit: numberOf('--commit-em') },
      };
      setLayout((old) => (isSameJson(old, measured) ? old : measured));
    };
    measure();
    const observer = createResizeObserver(cells, measure);
    observer.observe(cells);
    observer.observe(axis);
    return () => observer.disconnect();
  }, [track]);
  return layout;
}
