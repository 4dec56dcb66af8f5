import { memo } from 'react';
import type { StoryItem, StoryStop } from '../../../teaching/scenarios/story-items.js';
import { useWords } from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';
import { StopSymbol } from '../../ui/stop-symbol.js';
import {
  stopMarkerWidthPx,
  type PlacedTimelineMarker,
  type PlacedTimelineLabel,
  type MarkerLabelGetter,
} from './marker-placement.js';
import type { TimelineLayout } from './timeline-layout.js';

interface Props {
  readonly placed: readonly PlacedTimelineMarker[];
  /** The last stop that the playhead has reached. */
  readonly current: StoryStop | undefined;
  readonly layout: TimelineLayout;
}

/**
 * Draws the markers and labels under the band. Without room for that row, only scenario stops are drawn, as dots on the
 * band's lower edge.
 */
export const TimelineMarkers = memo(function TimelineMarkers({
  placed,
  ticks,
  current,
  layout: { bandTop, bandHeight, fontSize, hasMarkerRow },
}: Props & { readonly ticks: readonly PlacedTimelineLabel[] }) {
  const bottom = bandTop + bandHeight;
  const y = bottom + (hasMarkerRow ? 0.85 * fontSize : 0);
  const labelY = bottom + 2.55 * fontSize;
  const radius = 0.3 * fontSize;
  const isDot = (kind: PlacedTimelineMarker['kind']): boolean =>
    kind === 'stop' ? !hasMarkerRow : kind !== 'fault';
  return (
    <g className="timeline-marks">
      {ticks.map(({ text, x }) => (
        <g key={text} className="tick">
          <path d={`M${x},${bottom}v${radius}`} />
          <text x={x} y={labelY}>
            {text}
          </text>
        </g>
      ))}
      {placed.map(({ item, kind, x, label }) => (
        <g
          key={item.kind === 'stop' ? `stop ${item.number}` : x}
          className={item.kind === 'stop' ? stopState(item, current) : kind}
        >
          {kind === 'fault' && <path d={crossPath(x, y, radius)} />}
          {isDot(kind) && <circle cx={x} cy={y} r={radius} />}
          {label !== null && (
            <text x={label.x} y={labelY}>
              {label.text}
            </text>
          )}
        </g>
      ))}
    </g>
  );
});

interface ButtonProps extends Props {
  readonly labelOf: MarkerLabelGetter;
  readonly onPress: (item: StoryItem) => void;
}

/** The start, the numbered stops and the end of a scenario. */
export function ScenarioStopButtons({ placed, current, layout, labelOf, onPress }: ButtonProps) {
  const words = useWords().playback;
  const top = layout.bandTop + layout.bandHeight;
  return (
    <div className="timeline-stops" role="group" aria-label={words.stops}>
      {placed.map(({ item: stop, x }) => {
        if (stop.kind !== 'stop') return null;
        const label = labelOf(stop);
        const time = formatMs(stop.at);
        return (
          <button
            key={stop.number}
            type="button"
            className={stopState(stop, current)}
            aria-label={stop.place === 'between' ? words.stop(stop.number, label, time) : label}
            aria-current={stop === current}
            title={label}
            style={{ left: x, top, width: stopMarkerWidthPx(layout) }}
            onClick={() => onPress(stop)}
          >
            <span className="counter">
              <StopSymbol stop={stop} />
            </span>
          </button>
        );
      })}
    </div>
  );
}

function stopState(stop: StoryStop, current: StoryStop | undefined): string {
  if (stop === current) return 'current';
  return current === undefined || stop.number > current.number ? 'coming' : 'passed';
}

function crossPath(x: number, y: number, r: number): string {
  return `M${x - r},${y - r}L${x + r},${y + r}M${x + r},${y - r}L${x - r},${y + r}`;
}
