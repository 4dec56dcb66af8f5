import { memo, useEffect, useLayoutEffect, useRef } from 'react';
import { useApp, useWords } from '../../ui/app-context.js';
import { TEXT_UPDATE_INTERVAL_MS, type FrameCallback } from '../../ui/frame-loop.js';
import { createCountdownLayer } from './countdown-layer.js';
import type { ClientSpaceByNode, Box, StageGeometry } from './geometry.js';
import { createMessageLayer } from './message-layer.js';

/** Duration of a frame at 60 Hz, in real ms. */
const FRAME_MS = 1000 / 60;

/** Everything that the frame loop writes: countdowns and messages, in a separate drawing over React's. */
export const StageAnimationLayer = memo(function StageAnimationLayer({
  geometry,
  walls,
  clientSpace,
  viewer,
}: {
  readonly geometry: StageGeometry;
  /** The space that walls take. */
  readonly walls: readonly Box[];
  readonly clientSpace: ClientSpaceByNode;
  /** The node whose view is shown. It knows neither the others' timers nor their messages in flight. */
  readonly viewer: string | null;
}) {
  const { raftarium, frames } = useApp();
  const words = useWords();
  const countdowns = useRef<SVGGElement>(null);
  const messages = useRef<SVGGElement>(null);
  const clientSpaceRef = useRef(clientSpace);
  const drawRings = useRef<FrameCallback>(null);
  useLayoutEffect(() => {
    clientSpaceRef.current = clientSpace;
    drawRings.current?.(raftarium.visiblePlayhead());
  }, [clientSpace, raftarium]);
  useEffect(() => {
    if (countdowns.current === null || messages.current === null) return undefined;
    const roots = [countdowns.current, messages.current] as const;
    const isUnknown = (id: string) => viewer !== null && id !== viewer;
    const countdown = createCountdownLayer(
      roots[0],
      geometry,
      words,
      ({ id }) => !isUnknown(id),
      () => clientSpaceRef.current,
    );
    drawRings.current = countdown.rings;
    const drawMessages = createMessageLayer(roots[1], {
      geometry,
      words,
      walls,
      hasClient: (id) => clientSpaceRef.current.has(id),
      minFlightMs() {
        const { playing, speed } = raftarium.store.getState();
        return playing ? FRAME_MS * speed : 0;
      },
      isUnknown,
      selected() {
        const { selection } = raftarium.store.getState();
        return selection?.kind === 'message' ? selection.exchange.id : null;
      },
      linesUpMessages: () => raftarium.store.getState().tool?.name === 'by-hand',
      onPress(exchange) {
        const { tool } = raftarium.store.getState();
        if (tool?.onMessagePress !== undefined) tool.onMessagePress(exchange);
        else raftarium.inspect({ kind: 'message', exchange, hasEnded: false });
      },
    });
    const unsubscribers = [
      frames.add((playhead) => {
        countdown.rings(playhead);
        drawMessages(playhead);
      }),
      frames.add(countdown.numbers, TEXT_UPDATE_INTERVAL_MS),
    ];
    return () => {
      drawRings.current = null;
      for (const unsubscribe of unsubscribers) unsubscribe();
      for (const root of roots) root.replaceChildren();
    };
  }, [frames, geometry, raftarium, viewer, walls, words]);
  return (
    <svg
      className="moving"
      width={geometry.width}
      height={geometry.height}
      role="group"
      aria-label={words.stage.messages}
    >
      <g ref={countdowns} aria-hidden="true" />
      {/* The browser keeps its layers as long as the painted area stays the same. */}
      <rect width={geometry.width} height={geometry.height} fill="transparent" />
      <g className="messages" ref={messages} />
    </svg>
  );
});
