import { memo, useEffect, useLayoutEffect, useRef } from 'react';
import { useApp, useMessages } from '../../ui/app-context.js';
import { READABLE, type Draw } from '../../ui/frame-loop.js';
import { countdownLayer } from './countdowns.js';
import type { Asked, Box, Geometry } from './geometry.js';
import { messageLayer } from './message-layer.js';

/** Duration of a frame at 60 Hz, in real ms. */
const FRAME = 1000 / 60;

/** Everything that the frame loop writes: countdowns and messages, in a separate drawing over React's. */
export const Moving = memo(function Moving({
  geometry,
  walls,
  asked,
  viewer,
}: {
  readonly geometry: Geometry;
  /** The space that walls take. */
  readonly walls: readonly Box[];
  readonly asked: Asked;
  /** The node whose view is shown. It knows neither the others' timers nor their messages in flight. */
  readonly viewer: string | null;
}) {
  const { raftarium, frames } = useApp();
  const words = useMessages();
  const countdowns = useRef<SVGGElement>(null);
  const messages = useRef<SVGGElement>(null);
  const askedNow = useRef(asked);
  const drawRings = useRef<Draw>(null);
  useLayoutEffect(() => {
    askedNow.current = asked;
    drawRings.current?.(raftarium.visible());
  }, [asked, raftarium]);
  useEffect(() => {
    if (countdowns.current === null || messages.current === null) return undefined;
    const roots = [countdowns.current, messages.current] as const;
    const isUnknown = (id: string) => viewer !== null && id !== viewer;
    const countdown = countdownLayer(
      roots[0],
      geometry,
      words,
      ({ id }) => !isUnknown(id),
      () => askedNow.current,
    );
    drawRings.current = countdown.rings;
    const drawMessages = messageLayer(roots[1], {
      geometry,
      words,
      walls,
      isAsked: (id) => askedNow.current.has(id),
      shortest() {
        const { playing, speed } = raftarium.store.getState();
        return playing ? FRAME * speed : 0;
      },
      isUnknown,
      selected() {
        const { selection } = raftarium.store.getState();
        return selection?.kind === 'message' ? selection.exchange.id : null;
      },
      inRows: () => raftarium.store.getState().tool?.name === 'by-hand',
      onPress(exchange) {
        const { tool } = raftarium.store.getState();
        if (tool?.message !== undefined) tool.message(exchange);
        else raftarium.inspect({ kind: 'message', exchange, over: false });
      },
    });
    const stops = [
      frames.add((playhead) => {
        countdown.rings(playhead);
        drawMessages(playhead);
      }),
      frames.add(countdown.numbers, READABLE),
    ];
    return () => {
      drawRings.current = null;
      for (const stop of stops) stop();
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
