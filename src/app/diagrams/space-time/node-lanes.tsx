import { memo } from 'react';
import type { RolePeriod } from '../../../core/history/timeline.js';
import type { ElectionTimerSpan } from '../../../teaching/explain/space-time-data.js';
import { termColorClass } from '../../ui/formatting.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { timerWedgeShape, type LaneLayout } from './space-time-layout.js';
import { CLOCK_AXIS, type RunAxis } from '../../../core/history/run-axis.js';
import { periodsOnAxis, type PeriodList } from '../timeline/visible-spans.js';

interface Props {
  readonly lanes: readonly PeriodList<RolePeriod>[];
  readonly timers: readonly ElectionTimerSpan[];
  readonly layout: LaneLayout;
  readonly window: TimeWindow;
  readonly axis?: RunAxis;
  readonly x: (position: number) => number;
  /** The positions at which the scale of `x` changes. */
  readonly bends?: readonly number[];
  /** The node whose view is shown. Other nodes' lanes are pale. */
  readonly viewer?: string | null;
}

const NO_BENDS: readonly number[] = [];

/**
 * Draws a lane for each node, with its election timer's remaining time below. Colour shows the term, and thickness
 * shows the role.
 */
export const NodeLanes = memo(function NodeLanes({
  lanes,
  timers,
  layout,
  window,
  x,
  axis = CLOCK_AXIS,
  bends = NO_BENDS,
  viewer = null,
}: Props) {
  const wedges = timers
    .filter(({ node }) => viewer === null || node === viewer)
    .flatMap((timer) => outlineOfTimer(timer, { layout, window, x, axis, bends }) ?? []);
  return (
    <g aria-hidden="true">
      <defs>
        <pattern
          id="lane-hatch"
          width="5"
          height="5"
          patternTransform="rotate(45)"
          patternUnits="userSpaceOnUse"
        >
          <path className="lane-hatch" d="M0,0V5" />
        </pattern>
      </defs>
      {wedges.length > 0 && (
        <g className="timer-wedge">
          <path d={wedges.map(({ edge, top }) => `${edge}V${top}Z`).join('')} />
          <path className="edge" d={wedges.map(({ edge }) => edge).join('')} />
        </g>
      )}
      {lanes.map((lane, i) =>
        roleRangesInWindow(periodsOnAxis(lane, axis), window).map(({ from, to, term, role }) => {
          const thickness = role === 'follower' ? layout.thin : layout.thick;
          const middle = layout.middles[i];
          if (middle === undefined || role === 'absent') return null;
          // A fold can hold thousands of terms, and each pixel needs only one.
          if (Math.floor(x(from)) === Math.floor(x(to))) return null;
          const [left, right] = [x(from), Math.max(x(from) + 1, x(to))];
          const pale = viewer !== null && layout.ids[i] !== viewer ? 'pale' : '';
          const className = `lane ${role} ${termColorClass(term)} ${pale}`;
          if (role === 'down' || role === 'unreachable') {
            return <path key={from} className={className} d={`M${left},${middle}H${right}`} />;
          }
          const bounds = {
            x: left,
            y: middle - thickness / 2,
            width: right - left,
            height: thickness,
          };
          return (
            <g key={from} className={className}>
              <rect {...bounds} />
              {role === 'candidate' && <rect className="hatched" {...bounds} />}
            </g>
          );
        }),
      )}
    </g>
  );
});

interface VisibleRange extends RolePeriod {
  readonly to: number;
}

/**
 * Returns the time ranges in which a node had each role, clipped to a time window. Each range lasts until the next
 * begins.
 */
export function roleRangesInWindow(
  lane: PeriodList<RolePeriod>,
  [start, end]: TimeWindow,
): readonly VisibleRange[] {
  const ranges: VisibleRange[] = [];
  let to = end;
  for (let i = lane.length; i > 0 && to > start; i--) {
    const range = lane.at(i);
    const from = Math.max(start, range.from);
    // A candidate whose term has not changed is only asking for pre-votes, so it keeps a follower's thin lane.
    const isPreCandidate =
      range.role === 'candidate' && i > 1 && lane.at(i - 1).term === range.term;
    if (from < to)
      ranges.unshift({ ...range, from, to, ...(isPreCandidate && { role: 'follower' }) });
    to = Math.min(to, range.from);
  }
  return ranges;
}

/** An election timer from the moment it was set until it was reset. The height shows the remaining time. */
function outlineOfTimer(
  timer: ElectionTimerSpan,
  { layout, window, x, axis, bends }: Omit<Required<Props>, 'lanes' | 'timers' | 'viewer'>,
): { readonly edge: string; readonly top: number } | null {
  const wedge = timerWedgeShape(timer, layout, window[1], axis);
  if (wedge === null) return null;
  const { top, to, heightAt } = wedge;
  const between = [...bends, ...axis.standstills.flatMap((one) => [one.from, one.to])]
    .filter((at) => at > timer.from && at < to)
    .toSorted((a, b) => a - b);
  const corners = [timer.from, ...between, to];
  const edge = `M${x(timer.from)},${top}${corners.map((at) => `L${x(at)},${top + heightAt(at)}`).join('')}`;
  return { edge, top };
}
