import { select } from 'd3';
import { memo, useLayoutEffect, useRef } from 'react';
import type { Flight } from '../../../teaching/explain/traffic.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { drawGlyph, isHeartbeat, termOf } from '../stage/glyphs.js';
import { termClass } from '../../ui/terms.js';
import type { Line } from './boxes.js';
import { SMALL } from './layout.js';
import { isPlain, type DrawnFlight } from './picture.js';
import { onPress } from './press.js';
import { flightInWords, type Words } from './words.js';

interface Props {
  readonly flights: readonly DrawnFlight[];
  /** The number of the selected exchange. */
  readonly selected: number | null;
  /** The keys of messages that the viewing node cannot know. */
  readonly unknown: ReadonlySet<string>;
  readonly onSelect: (flight: Flight) => void;
}

/** Slanted lines between lanes. They are drawn below all glyphs, so each glyph can be seen and pressed. */
export const Ways = memo(function Ways({
  flights,
  selected,
  unknown,
  lit,
  onSelect,
}: Props & { readonly lit: ReadonlySet<string> }) {
  return (
    <g aria-hidden="true">
      {flights.map(({ key, flight, line, arrives }) => (
        <g
          key={key}
          className={`way ${lit.has(key) ? 'lit' : ''} ${unknown.has(key) ? 'unknown' : ''} ${classOf(flight, arrives, flight.exchange.id === selected)}`}
          onClick={() => onSelect(flight)}
        >
          <path className="reach" d={pathOf(line)} />
          <path className="trail" d={pathOf(line)} />
          {arrives ? (
            <path className="arrow" d={ARROW} transform={atEnd(line)} />
          ) : (
            <path className="stop" d={CROSS} transform={`translate(${line.to.x},${line.to.y})`} />
          )}
        </g>
      ))}
    </g>
  );
});

/** The shapes and labels of the messages on those lines. */
export const Messages = memo(function Messages({
  flights,
  scale,
  selected,
  unknown,
  words,
  onSelect,
}: Props & { readonly scale: number; readonly words: Words }) {
  return flights.map(({ key, flight, line, arrives, glyph, label }) => (
    <g
      key={key}
      className={`${unknown.has(key) ? 'unknown' : ''} ${classOf(flight, arrives, flight.exchange.id === selected)}`}
      role="button"
      tabIndex={0}
      aria-label={flightInWords(flight, words)}
      {...onPress(() => onSelect(flight))}
    >
      <path className="focus-line" d={pathOf(line)} />
      {glyph !== null && (
        <g className="glyph" transform={`translate(${glyph.x},${glyph.y}) scale(${scale})`}>
          <Glyph exchange={flight.exchange} />
        </g>
      )}
      {label !== null && (
        <text className="word" x={label.x} y={label.y} dy="0.95em">
          {label.text}
        </text>
      )}
    </g>
  ));
});

const ARROW = 'M0,0L-10,-4.5V4.5Z';
const CROSS = 'M-6,-6L6,6M6,-6L-6,6';

function classOf({ exchange, lost }: Flight, arrives: boolean, selected: boolean): string {
  return [
    'message',
    exchange.phase,
    termClass(termOf(exchange)),
    isHeartbeat(exchange) && 'heartbeat',
    isPlain(exchange) && 'plain',
    (lost || !arrives) && 'astray',
    selected && 'selected',
  ]
    .filter(Boolean)
    .join(' ');
}

function pathOf({ from, to }: Line): string {
  return `M${from.x},${from.y}L${to.x},${to.y}`;
}

/** The transform that puts a mark at the end of a line, in its direction. */
function atEnd({ from, to }: Line): string {
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return `translate(${to.x},${to.y}) rotate(${angle})`;
}

/** The same glyph as in the cluster diagram. */
function Glyph({ exchange }: { readonly exchange: Exchange }) {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (group.current === null) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current).append('g');
    drawn.append('circle').attr('class', 'halo').attr('r', 23);
    drawGlyph(drawn, exchange, SMALL);
    return () => {
      drawn.remove();
    };
  }, [exchange]);
  return <g ref={group} aria-hidden="true" />;
}
