import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { axisOf } from '../../../core/history/run-axis.js';
import { playheadPositionOn } from '../../store/state/playhead.js';
import { useApp } from '../../ui/app-context.js';
import { skipUnchangedWrites } from '../../ui/frame-loop.js';
import { revealedUntil } from './time-window.js';
import type { TimelineLayout, TimeScale } from './timeline-layout.js';
import { useKeepPlayheadInView } from './use-keep-playhead-in-view.js';

/**
 * Everything that moves with each frame: the playhead, a veil over the band after it, and a cover over the part that
 * has not happened yet. The band itself is only drawn again when a role changes.
 */
export function TimelinePlayhead({
  scale,
  layout: { edges, bandTop, bandHeight, fontSize },
  children,
}: {
  readonly scale: TimeScale;
  readonly layout: TimelineLayout;
  /** Drawn above the veil and the cover, so that text keeps its contrast. */
  readonly children: ReactNode;
}) {
  const { frames, raftarium } = useApp();
  const keepInView = useKeepPlayheadInView();
  const playhead = useRef<SVGPolygonElement>(null);
  const veil = useRef<SVGPolygonElement>(null);
  const cover = useRef<SVGPolygonElement>(null);
  useLayoutEffect(() => {
    const [left, right] = edges;
    const writer = (polygon: RefObject<SVGPolygonElement | null>, shape: (x: number) => string) =>
      skipUnchangedWrites((x: number) => polygon.current?.setAttribute('points', shape(x)));
    const restOfBand = (x: number) => {
      const [from, bottom] = [Math.max(left, x), bandTop + bandHeight];
      return x >= right
        ? ''
        : `${from},${bandTop} ${right},${bandTop} ${right},${bottom} ${from},${bottom}`;
    };
    const [writeVeil, writeCover] = [writer(veil, restOfBand), writer(cover, restOfBand)];
    const writePlayhead = writer(playhead, (x) =>
      x < left - 1 || x > right + 1 ? '' : playheadPoints(x, bandTop, bandHeight, fontSize / 2),
    );
    return frames.add((drawn) => {
      const state = raftarium.store.getState();
      const position = playheadPositionOn(axisOf(state.branch), drawn);
      keepInView(position);
      const end = revealedUntil(state, position);
      const x = Math.round(scale(position));
      writePlayhead(x);
      writeVeil(end > position ? x : right);
      writeCover(Math.round(scale(end)));
    });
  }, [bandHeight, bandTop, edges, fontSize, frames, keepInView, raftarium, scale]);
  return (
    <>
      <polygon className="veil" ref={veil} />
      <polygon className="cover" ref={cover} />
      {children}
      <polygon className="playhead" ref={playhead} />
    </>
  );
}

/** A line through the band, with a handle of radius `r` on top. */
function playheadPoints(x: number, top: number, height: number, r: number): string {
  const rightHalf = [
    [r, top - r],
    [r, top - 0.2 * r],
    [1, top + 0.7 * r],
    [1, top + height + 2],
  ] as const;
  const leftHalf = rightHalf.map(([dx, y]) => [-dx, y] as const).toReversed();
  return [...rightHalf, ...leftHalf].map(([dx, y]) => `${x + dx},${y}`).join(' ');
}
