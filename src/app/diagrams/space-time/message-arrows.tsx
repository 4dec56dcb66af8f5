import { select } from 'd3';
import { memo, useLayoutEffect, useRef } from 'react';
import type { MessageFlight } from '../../../teaching/explain/message-flights.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { drawMessageShape, termForMessageColor } from '../stage/messages/draw-message-shapes.js';
import { GLYPH_BASE_TEXT_SIZE_PX, isHeartbeat } from '../stage/messages/message-glyphs.js';
import { isHighlightedRole } from '../stage/messages/messages-in-flight.js';
import { hasPositiveReply } from '../message-text/message-labels.js';
import { boxCenterOf } from '../stage/geometry.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { termColorClass } from '../../ui/formatting.js';
import type { LineSegment } from './collision-map.js';
import { isDrawnAsPlainLine, spaceTimeGlyphOf, type PlacedMessage } from './element-placement.js';
import type { PlacedLabel } from './labels.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { describeMessageFlight, type SpaceTimeDiagramWords } from './diagram-words.js';

interface Props {
  readonly flights: readonly PlacedMessage[];
  /** The number of the selected exchange. */
  readonly selected: number | null;
  /** The keys of messages that the viewing node cannot know. */
  readonly unknown: ReadonlySet<string>;
  readonly onSelect: (flight: MessageFlight) => void;
}

/** Slanted lines between lanes. They are drawn below all glyphs, so each glyph can be seen and pressed. */
export const MessageArrows = memo(function MessageArrows({
  flights,
  selected,
  unknown,
  highlighted,
  onSelect,
}: Props & { readonly highlighted: ReadonlySet<string> }) {
  return (
    <g aria-hidden="true">
      {flights.map(({ key, flight, line, arrives, part, isImportant }) => (
        <g
          key={key}
          className={`way ${highlighted.has(key) ? 'lit' : ''} ${unknown.has(key) ? 'unknown' : ''} ${flightClassNames(flight, arrives, flight.exchange.id === selected)}`}
          data-part={part}
          data-important={isImportant || undefined}
          onClick={() => onSelect(flight)}
        >
          <path className="reach" d={pathOf(line)} />
          {isHighlightedRole(part) && <path className="cause-band" d={pathOf(line)} />}
          <path className="trail" d={pathOf(line)} />
          <LineEnd flight={flight} line={line} arrives={arrives} />
        </g>
      ))}
    </g>
  );
});

/** The shapes and labels of the messages on those lines. */
export const MessageShapes = memo(function MessageShapes({
  flights,
  em,
  selected,
  unknown,
  words,
  onSelect,
}: Props & { readonly em: number; readonly words: SpaceTimeDiagramWords }) {
  return flights.map(({ key, flight, line, arrives, part, isImportant, glyph, label }) => (
    <g
      key={key}
      className={`${unknown.has(key) ? 'unknown' : ''} ${flightClassNames(flight, arrives, flight.exchange.id === selected)}`}
      data-part={part}
      data-important={isImportant || undefined}
      role="button"
      tabIndex={0}
      aria-label={describeMessageFlight(flight, words)}
      {...buttonPressProps(() => onSelect(flight))}
    >
      <path className="focus-line" d={pathOf(line)} />
      {glyph !== null && (
        <g
          className="glyph"
          transform={`translate(${glyph.x},${glyph.y}) scale(${em / GLYPH_BASE_TEXT_SIZE_PX})`}
        >
          <Glyph exchange={flight.exchange} />
        </g>
      )}
      {label !== null && part === 'cause' && <FramedLabel label={label} />}
      {label !== null && part !== 'cause' && (
        <text className="word" x={label.x} y={label.y} dy="0.95em">
          {label.text}
        </text>
      )}
    </g>
  ));
});

function LineEnd({
  flight,
  line,
  arrives,
}: Pick<PlacedMessage, 'flight' | 'line' | 'arrives'>): Markup {
  const { x, y } = line.to;
  if (arrives)
    return <path className="arrow" d={ARROWHEAD_PATH} transform={transformAtEnd(line)} />;
  if (flight.byHand === 'waiting') return <circle className="open-end" cx={x} cy={y} r="4.5" />;
  if (flight.byHand === 'lost')
    return <path className="open-end" d={`M${x - 4},${y - 4}l8,8m0,-8l-8,8`} />;
  return <circle className="stop" cx={x} cy={y} r="2.5" />;
}

function FramedLabel({ label: { text, ...box } }: { readonly label: PlacedLabel }): Markup {
  return (
    <>
      <rect className="label-frame" {...box} rx={box.height / 4} />
      <text {...boxCenterOf(box)} dy="0.35em">
        {text}
      </text>
    </>
  );
}

export const ARROWHEAD_PATH = 'M0,0L-10,-4.5V4.5Z';

function flightClassNames(
  { exchange, byHand }: MessageFlight,
  arrives: boolean,
  selected: boolean,
): string {
  return [
    'message',
    exchange.phase,
    termColorClass(termForMessageColor(exchange)),
    isHeartbeat(exchange) && 'heartbeat',
    isDrawnAsPlainLine(exchange) && 'plain',
    exchange.phase === 'reply' && arrives && !hasPositiveReply(exchange) && 'negative',
    !arrives && byHand !== 'waiting' && 'undelivered',
    selected && 'selected',
  ]
    .filter(Boolean)
    .join(' ');
}

function pathOf({ from, to, control }: LineSegment): string {
  const way = control === undefined ? 'L' : `Q${control.x},${control.y} `;
  return `M${from.x},${from.y}${way}${to.x},${to.y}`;
}

/** Returns the transform that puts a shape at the end of a line, rotated in the line's direction. */
function transformAtEnd({ from, to, control = from }: LineSegment): string {
  const angle = (Math.atan2(to.y - control.y, to.x - control.x) * 180) / Math.PI;
  return `translate(${to.x},${to.y}) rotate(${angle})`;
}

/** The same glyph as in the cluster diagram. */
function Glyph({ exchange }: { readonly exchange: Exchange }) {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (group.current === null) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current).append('g');
    drawn.append('circle').attr('class', 'halo').attr('r', 18);
    drawMessageShape(drawn, exchange, spaceTimeGlyphOf(exchange));
    return () => {
      drawn.remove();
    };
  }, [exchange]);
  return <g ref={group} aria-hidden="true" />;
}
