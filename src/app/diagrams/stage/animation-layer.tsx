import { memo, useEffect, useRef } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { TEXT_UPDATE_INTERVAL_MS } from '../../ui/frame-loop.js';
import { createCountdownLayer } from './countdown-layer.js';
import type { Box, StageGeometry } from './geometry.js';
import { createMessageLayer } from './message-layer.js';

/** Duration of a frame at 60 Hz, in real ms. */
const FRAME_MS = 1000 / 60;

/** Everything that the frame loop writes: countdowns and messages, in a separate drawing over React's. */
export const StageAnimationLayer = memo(function StageAnimationLayer({
  geometry,
  labelledGeometry,
  walls,
  viewer,
}: {
  readonly geometry: StageGeometry;
  /** The same with only the labels that are shown. */
  readonly labelledGeometry: StageGeometry;
  /** The space that walls take. */
  readonly walls: readonly Box[];
  /** The node whose view is shown. It knows neither the others' timers nor their messages in flight. */
  readonly viewer: string | null;
}) {
  const { raftarium, frames } = useApp();
  const words = useWords();
  const countdowns = useRef<SVGGElement>(null);
  const messages = useRef<SVGGElement>(null);
  useEffect(() => {
    const root = countdowns.current;
    if (root === null) return undefined;
    const isKnown = ({ id }: RaftServer) => viewer === null || id === viewer;
    const { rings, numbers } = createCountdownLayer(root, labelledGeometry, words, isKnown);
    const unsubscribers = [frames.add(rings), frames.add(numbers, TEXT_UPDATE_INTERVAL_MS)];
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
      root.replaceChildren();
    };
  }, [frames, labelledGeometry, viewer, words]);
  useEffect(() => {
    const root = messages.current;
    if (root === null) return undefined;
    const drawMessages = createMessageLayer(root, {
      geometry,
      words,
      walls,
      minFlightMs() {
        const { playing, speed } = raftarium.store.getState();
        return playing ? FRAME_MS * speed : 0;
      },
      isUnknown: (id) => viewer !== null && id !== viewer,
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
    const unsubscribe = frames.add(drawMessages);
    return () => {
      unsubscribe();
      root.replaceChildren();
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
