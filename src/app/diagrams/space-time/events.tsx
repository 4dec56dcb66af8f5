import { memo } from 'react';
import { EventMark } from './marks.js';
import type { DrawnEvent } from './picture.js';
import { onPress } from './press.js';
import { eventInWords, type Words } from './words.js';

/** The nodes' events on their lanes. Pressing one jumps to its moment. */
export const Events = memo(function Events({
  events,
  viewer,
  scale,
  words,
  onGo,
}: {
  readonly events: readonly DrawnEvent[];
  /** The node whose view is shown. Other nodes' events are pale. */
  readonly viewer: string | null;
  readonly scale: number;
  readonly words: Words;
  readonly onGo: (event: number) => void;
}) {
  return events.map(({ key, event, x, y, label }) => (
    <g
      key={key}
      className={`lane-event ${event.kind} ${viewer === null || event.node === viewer ? '' : 'pale'}`}
      role="button"
      tabIndex={0}
      aria-label={eventInWords(event, words)}
      {...onPress(() => onGo(event.event))}
    >
      <g transform={`translate(${x},${y}) scale(${scale})`}>
        <circle className="target" r="15" />
        <EventMark kind={event.kind} />
      </g>
      {label !== null && (
        <text x={label.x} y={label.y} dy="0.95em">
          {label.text}
        </text>
      )}
    </g>
  ));
});
