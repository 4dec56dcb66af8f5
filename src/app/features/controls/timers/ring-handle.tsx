import { useEffect, useRef, useState, type MouseEvent, type PointerEvent } from 'react';
import { createPortal } from 'react-dom';
import type { TimerHandlesProps } from '../../../diagrams/stage/stage-layers.js';
import { pointOnCircle } from '../../../diagrams/stage/messages/message-lanes.js';
import { createTimerArcScale } from '../../../diagrams/stage/timer-display.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { rightClickProps } from '../../../ui/right-click-props.js';
import { followRingDrag } from './follow-ring-drag.js';
import { draggedTimeLeft, turnsAt, type RingDrag } from './ring-drag.js';
import { TimerPreview, TouchReadout, type PlacedTimer } from './timer-preview.js';

interface HandleProps extends TimerHandlesProps {
  readonly timer: PlacedTimer;
  readonly timers: readonly PlacedTimer[];
  readonly longestTimeout: number;
}

interface Press {
  readonly drag: RingDrag;
  readonly isTouch: boolean;
  /** The body of the handle's window, which can be the lecturer's. */
  readonly body: HTMLElement;
}

/** The end of one ring, shown while its server is selected or pointed at. A mouse can also drag the ring itself. */
export function RingHandle(props: HandleProps): Markup {
  const { timer, geometry, longestTimeout, selected, pointed, onPoint, onPress } = props;
  const { id } = timer;
  const { raftarium } = useApp();
  const [press, setPress] = useState<Press | null>(null);
  const cancelDrag = useRef<() => void>(null);
  // A browser also reports a click at the end of a drag.
  const ignoresClick = useRef(false);
  const isHovered = useRef(false);
  useEffect(
    () => () => {
      cancelDrag.current?.();
      if (isHovered.current) onPoint(null);
    },
    [onPoint],
  );
  const isShown = press !== null || id === selected || id === pointed;
  // A handle that appears under a finger can get a click without a press.
  useEffect(() => {
    if (!isShown) ignoresClick.current = false;
  }, [isShown]);
  if (!isShown) return null;

  const ms = press?.drag.hasMoved ? draggedTimeLeft(press.drag) : timer.ms;
  const turns = createTimerArcScale(longestTimeout)(ms);
  const end = pointOnCircle(geometry.ring, 360 * turns);
  const dragged = { ...timer, ms };
  const timers = props.timers.map((other) => (other.id === id ? dragged : other));

  function startDrag(event: PointerEvent<HTMLElement>, part: 'end' | 'ring'): void {
    const { currentTarget: handle, pointerId } = event;
    const stage = handle.parentElement?.getBoundingClientRect();
    if (event.button !== 0 || !event.isPrimary || press !== null || stage === undefined) return;
    const centre = { x: stage.x + timer.x, y: stage.y + timer.y };
    const pointer = { x: event.clientX, y: event.clientY };
    const start: RingDrag = {
      centre,
      radius: geometry.ring,
      longestTimeout,
      pointer,
      turns: part === 'end' ? turns : turnsAt(centre, pointer),
      isPrecise: part === 'end' && event.pointerType === 'mouse',
      hasMoved: false,
    };
    const onMove = (drag: RingDrag): void =>
      setPress({ drag, isTouch: event.pointerType !== 'mouse', body: handle.ownerDocument.body });
    onMove(start);
    cancelDrag.current = followRingDrag(raftarium, handle, pointerId, start, {
      onMove,
      onEnd: endDrag,
    });
  }

  function endDrag(drag: RingDrag | null): void {
    setPress(null);
    ignoresClick.current = drag?.hasMoved ?? true;
    if (!drag?.hasMoved || draggedTimeLeft(drag) === timer.ms) return;
    // If only a menu held the clock, the run would play on before the user could set the next timer.
    if (raftarium.store.getState().playing) raftarium.pause();
    raftarium.dispatch({ do: 'set-timer', node: id, ms: draggedTimeLeft(drag) });
  }

  function setHovered(isOver: boolean): void {
    isHovered.current = isOver;
    onPoint(isOver ? id : null);
  }

  const pointerProps = {
    onPointerEnter: () => setHovered(true),
    onPointerLeave: () => setHovered(false),
    onClickCapture(event: MouseEvent): void {
      // The stage would give the click to a message nearby.
      event.stopPropagation();
      if (!ignoresClick.current) onPress(id);
    },
    ...rightClickProps(() => {
      if (!press?.isTouch) raftarium.select({ kind: 'node', id });
    }),
  };

  return (
    <>
      {press?.drag.hasMoved && <TimerPreview {...{ geometry, timers, dragged, turns }} />}
      {press?.drag.hasMoved &&
        press.isTouch &&
        createPortal(<TouchReadout {...{ timers, dragged }} drag={press.drag} />, press.body)}
      <div
        className="timer-ring-target"
        aria-hidden="true"
        style={{ left: timer.x, top: timer.y }}
        {...pointerProps}
        onPointerDown={(event) => startDrag(event, 'ring')}
      >
        <svg width={1} height={1}>
          <circle r={geometry.ring} strokeWidth={2 * (geometry.ring - geometry.disc)} />
        </svg>
      </div>
      {/* An HTML element, because browsers differ in whether `touch-action` applies to an SVG shape. */}
      <div
        className="timer-handle"
        aria-hidden="true"
        style={{
          left: timer.x + end.x,
          top: timer.y + end.y,
          '--ring-radius': `${geometry.ring}px`,
        }}
        {...pointerProps}
        onPointerDown={(event) => startDrag(event, 'end')}
      />
    </>
  );
}
