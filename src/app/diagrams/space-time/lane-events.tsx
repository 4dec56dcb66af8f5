import { memo } from 'react';
import { LaneEventIcon } from './event-icons.js';
import type { PlacedEvent } from './element-placement.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { describeLaneEvent, type SpaceTimeDiagramWords } from './diagram-words.js';
import { termColorClass } from '../../ui/formatting.js';

/** The nodes' events on their lanes. Pressing one jumps to its moment. */
export const LaneEventMarkers = memo(function LaneEventMarkers({
  events,
  viewer,
  scale,
  words,
  onSeek,
}: {
  readonly events: readonly PlacedEvent[];
  /** The node whose view is shown. Other nodes' events are pale. */
  readonly viewer: string | null;
  readonly scale: number;
  readonly words: SpaceTimeDiagramWords;
  readonly onSeek: (event: number) => void;
}) {
  return events.map(({ key, event, x, y, label, isQuiet }) => (
    <g
      key={key}
      className={`lane-event ${event.kind} ${event.kind === 'store' ? termColorClass(event.term) : ''} ${viewer === null || event.node === viewer ? '' : 'pale'}`}
      data-quiet={isQuiet || undefined}
      role="button"
      tabIndex={0}
      aria-label={describeLaneEvent(event, words)}
      {...buttonPressProps(() => onSeek(event.event))}
    >
      <g transform={`translate(${x},${y}) scale(${scale})`}>
        <circle className="target" r="15" />
        <LaneEventIcon kind={event.kind} />
      </g>
      {label !== null && (
        <text x={label.x} y={label.y} dy="0.95em">
          {label.text}
        </text>
      )}
    </g>
  ));
});
