import { useWords } from '../../ui/app-context.js';
import { useHighlightAnimation } from '../../ui/use-highlight.js';
import { useLogEm } from './use-log-em.js';
import type { CheckSymbolBadge, PlacedHighlight } from './annotation-geometry.js';

type EventAnnotations = PlacedHighlight['events'][number];

/** Draws yellow backgrounds (spots) behind the values that are compared or counted. */
export function SpotlightLayer({ checkedColumn, events }: PlacedHighlight) {
  return (
    <svg className="log-layer" aria-hidden="true">
      {checkedColumn ? (
        <rect className="spot" {...checkedColumn} rx="6" />
      ) : (
        events.map((annotations) => <EventSpots key={annotations.event} {...annotations} />)
      )}
    </svg>
  );
}

function EventSpots({ spots, gains, isLatest }: EventAnnotations) {
  const ref = useHighlightAnimation<SVGGElement>(isLatest);
  return (
    <g className="phase spots" ref={ref}>
      {spots.map(({ x, y, width, height }) => (
        <rect
          key={`${x} ${y}`}
          className="spot"
          x={x - 1}
          y={y}
          width={width + 2}
          height={height}
          rx="7"
        />
      ))}
      {gains.map((box) => (
        <rect key={`${box.x} ${box.width}`} className="spot gained phase" {...box} rx="7" />
      ))}
    </g>
  );
}

/**
 * Draws the lines, ticks and crosses of comparisons and counts. They are hidden from screen readers, because the
 * verdict text says the same.
 */
export function CheckSymbolLayer({ checkedColumn, events }: PlacedHighlight) {
  return (
    <svg className="log-layer signs" aria-hidden="true">
      {/* All lines come first, so that none crosses a badge. */}
      {checkedColumn === null &&
        events.map((annotations) => <EventLines key={annotations.event} {...annotations} />)}
      {events.map((annotations) => (
        <EventBadges key={annotations.event} {...annotations} />
      ))}
    </svg>
  );
}

function EventLines({ lines, isLatest }: EventAnnotations) {
  const ref = useHighlightAnimation<SVGGElement>(isLatest);
  return (
    <g className="phase lines" ref={ref}>
      {lines.map((line) => {
        const points = line.map(({ x, y }) => `${x},${y}`).join(' ');
        return <path key={points} d={`M${points}`} />;
      })}
    </g>
  );
}

/** The minimum width of an empty slot that has room for its label, in em. */
const SLOT_WORD_EM = 4;

function EventBadges({ badges, frames, emptySlots, isLatest }: EventAnnotations) {
  const ref = useHighlightAnimation<SVGGElement>(isLatest);
  const { noEntry } = useWords().log;
  const em = useLogEm();
  return (
    <g className="phase badges" ref={ref}>
      {emptySlots.map(({ x, y, width, height }) => (
        <g key={`${x} ${y}`} className="empty-slot">
          <rect x={x + 2.5} y={y + 0.5} width={Math.max(0, width - 5)} height={height - 1} rx="5" />
          {width >= SLOT_WORD_EM * em && (
            <text x={x + width / 2} y={y + height / 2} dy="0.35em" textAnchor="middle">
              {noEntry}
            </text>
          )}
        </g>
      ))}
      {frames.map((box) => (
        <rect
          key={box.y}
          className="checked-frame"
          x={box.x + 0.5}
          y={box.y - 1}
          width={Math.max(0, box.width - 1)}
          height={box.height + 2}
          rx="3"
        />
      ))}
      {badges.map((badge) => (
        <CheckSymbolBadgeShape key={`${badge.x} ${badge.y}`} {...badge} />
      ))}
    </g>
  );
}

const SIGN_PATHS = {
  tick: 'M-4.4,0.2L-1.4,3.2L4.4,-3.2',
  hollow: 'M-4.4,0.2L-1.4,3.2L4.4,-3.2',
  cross: 'M-3.6,-3.6L3.6,3.6M3.6,-3.6L-3.6,3.6',
} as const;
/** The radius of the circle for which the signs are drawn. */
const SIGN_RADIUS = 9;

export function CheckSymbolBadgeShape({ x, y, sign, radius }: CheckSymbolBadge) {
  return (
    <g
      className={`badge ${sign}`}
      transform={`translate(${x},${y}) scale(${radius / SIGN_RADIUS})`}
    >
      <circle r={SIGN_RADIUS} />
      {sign !== 'dot' && <path d={SIGN_PATHS[sign]} />}
    </g>
  );
}
