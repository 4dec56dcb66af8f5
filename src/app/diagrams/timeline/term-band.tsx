import { extent, group } from 'd3';
import { memo, useCallback, useId } from 'react';
import { axisOf } from '../../../core/history/run-axis.js';
import { wasNeverReached } from '../../../core/server/raft-server.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { revealedViolations } from '../../ui/use-story-items.js';
import { termHueClass } from '../../ui/formatting.js';
import { textWidth } from '../../ui/text-width.js';
import { hidesFuture } from './hidden-future.js';
import { SEGMENT_PADDING_EM, termSegmentLabels, type TermSegment } from './term-segments.js';
import { revealedUntil } from './time-window.js';
import type { HorizontalBounds, TimelineLayout, TimeScale } from './timeline-layout.js';
import { usePlayheadValue } from './use-playhead-value.js';

interface Props {
  readonly segments: readonly TermSegment[];
  readonly layout: Pick<TimelineLayout, 'bandTop' | 'bandHeight' | 'fontSize'>;
}

/** Height of the line under a term that has a leader, in px. */
const LEADER_LINE_PX = 3;

/**
 * Draws the timeline's band of terms. It is grey without a leader, hatched during an election, and underlined with a
 * leader. Segments share SVG paths, so the number of elements does not grow with the run.
 */
export const TermBand = memo(function TermBand({ segments, layout }: Props) {
  const id = useId();
  const { bandTop, bandHeight } = layout;
  return [...group(segments, ({ term }) => termHueClass(term))].map(([colour, ofColour]) => {
    const pathOf = (kind: TermSegment['kind'], height = bandHeight) =>
      ofColour
        .filter((segment) => segment.kind === kind)
        .map(({ x, until }) => rectPath(x, until, bandTop + bandHeight, height))
        .join('');
    return (
      <g key={colour} className={`term-band ${colour}`}>
        <pattern
          id={id + colour}
          width="4.5"
          height="4.5"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width="1.2" height="4.5" />
        </pattern>
        <path className="leaderless" d={pathOf('leaderless')} />
        <path className="tint" d={pathOf('election') + pathOf('led')} />
        <path fill={`url(#${id}${colour})`} d={pathOf('election')} />
        <path className="led" d={pathOf('led', LEADER_LINE_PX)} />
      </g>
    );
  });
});

function rectPath(x: number, until: number, bottom: number, height: number): string {
  return `M${x.toFixed(1)},${bottom}H${until.toFixed(1)}v${-height}H${x.toFixed(1)}Z`;
}

/** While the run grows, the labels are chosen again after this many px. */
const LABEL_STEP_PX = 12;

/** The words on the band. Each appears once its segment has grown long enough. */
export function TermLabels({ segments, layout, scale }: Props & { readonly scale: TimeScale }) {
  const words = useWords();
  const { bandTop, bandHeight, fontSize } = layout;
  const end = usePlayheadValue(
    useCallback(
      (state, position) =>
        Math.floor(scale(revealedUntil(state, position)) / LABEL_STEP_PX) * LABEL_STEP_PX,
      [scale],
    ),
  );
  const violationAt = useAppState((state) => {
    const [violation] = hidesFuture(state)
      ? state.moment.safety.violations
      : revealedViolations(state);
    return violation ? axisOf(state.branch).positionOf(violation.at, violation.event) : null;
  });
  const flag = violationFlagEdges(violationAt, words.playback.stopped, scale, fontSize);
  // Label a segment as leaderless only if the page has reached every server, because an unreached server may have been
  // the leader. A server's log file may omit a win too.
  const seesAll = useAppState(
    ({ branch }) =>
      !branch.tip.world.servers.some((server) => wasNeverReached(server) || server.unrecorded),
  );
  const baseline = { y: bandTop + bandHeight / 2 - 1, dy: '0.36em' };
  const labels = termSegmentLabels(
    segments.filter(({ kind }) => kind !== 'leaderless' || seesAll),
    ({ x, until }) =>
      flag !== null && flag[0] < until && flag[1] > x ? Math.min(flag[0], end) : end,
    fontSize,
    words,
  );
  return (
    <g className="term-labels">
      {labels.map(({ segment, text }) => (
        <text
          key={segment.x}
          className={`${segment.kind} ${termHueClass(segment.term)}`}
          x={segment.x + SEGMENT_PADDING_EM * fontSize}
          {...baseline}
        >
          {text}
        </text>
      ))}
      {flag !== null && (
        <g className="violation-flag">
          <rect x={flag[0]} y={bandTop} width={flag[1] - flag[0]} height={bandHeight} rx="3" />
          <text x={(flag[0] + flag[1]) / 2} {...baseline}>
            {words.playback.stopped}
          </text>
        </g>
      )}
    </g>
  );
}

/**
 * Returns the edges of the flag for a safety violation, or null if none is in view. The flag goes after the violation
 * or, if there is no room, before it.
 */
function violationFlagEdges(
  violationAt: number | null,
  text: string,
  scale: TimeScale,
  fontSize: number,
): HorizontalBounds | null {
  const [left = 0, right = 0] = extent(scale.range);
  if (violationAt === null) return null;
  const at = scale(violationAt);
  if (at < left || at > right) return null;
  const width = textWidth(text, fontSize, 'bold') + fontSize;
  const x = at + fontSize + width < right ? at + fontSize : at - fontSize - width;
  return [x, x + width];
}
