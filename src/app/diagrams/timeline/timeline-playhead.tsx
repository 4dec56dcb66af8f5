import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { useApp } from '../../ui/app-context.js';
import { skipUnchanged } from '../../ui/frame-loop.js';
import { revealedUntilMs } from './time-window.js';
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
  const playhead = useRef<SVGPathElement>(null);
  const veil = useRef<SVGPathElement>(null);
  const cover = useRef<SVGPathElement>(null);
  useLayoutEffect(() => {
    const [left, right] = edges;
    const writer = (path: RefObject<SVGPathElement | null>, shape: (x: number) => string) =>
      skipUnchanged((x: number) => path.current?.setAttribute('d', shape(x)));
    const restOfBand = (x: number) =>
      x >= right
        ? ''
        : `M${Math.max(left, x)},${bandTop}H${right}v${bandHeight}H${Math.max(left, x)}Z`;
    const [writeVeil, writeCover] = [writer(veil, restOfBand), writer(cover, restOfBand)];
    const writePlayhead = writer(playhead, (x) =>
      x < left - 1 || x > right + 1 ? '' : playheadPath(x, bandTop, bandHeight, fontSize / 2),
    );
    return frames.add(({ time }) => {
      keepInView(time);
      const end = revealedUntilMs(raftarium.store.getState(), time);
      const x = Math.round(scale(time));
      writePlayhead(x);
      writeVeil(end > time ? x : right);
      writeCover(Math.round(scale(end)));
    });
  }, [bandHeight, bandTop, edges, fontSize, frames, keepInView, raftarium, scale]);
  return (
    <>
      <path className="veil" ref={veil} />
      <path className="cover" ref={cover} />
      {children}
      <path className="playhead" ref={playhead} />
    </>
  );
}

/** A line through the band, with a handle of radius `r` on top. */
function playheadPath(x: number, top: number, height: number, r: number): string {
  return `M${x - r},${top - r}h${2 * r}v${0.8 * r}L${x + 1},${top + 0.7 * r}V${top + height + 2}h-2V${top + 0.7 * r}L${x - r},${top - 0.2 * r}Z`;
}
