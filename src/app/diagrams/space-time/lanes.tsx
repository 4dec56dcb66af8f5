import { memo } from 'react';
import type { Stretch } from '../../../core/history/timeline.js';
import type { TimerStretch } from '../../../teaching/explain/traffic.js';
import type { Sequence } from '../../../core/util/persistent-list.js';
import { termClass } from '../../ui/terms.js';
import type { Window } from '../../store/state.js';
import { fuseOf, type LaneLayout } from './layout.js';

interface Props {
  readonly lanes: readonly Sequence<Stretch>[];
  readonly timers: readonly TimerStretch[];
  readonly layout: LaneLayout;
  readonly window: Window;
  readonly x: (time: number) => number;
  /** The node whose view is shown. Other nodes' lanes are pale. */
  readonly viewer?: string | null;
}

/**
 * A lane for each node, with the rest of its election timer below. Colour shows the term, and thickness shows the
 * role.
 */
export const Lanes = memo(function Lanes({
  lanes,
  timers,
  layout,
  window,
  x,
  viewer = null,
}: Props) {
  const shown = timers.filter(({ node }) => viewer === null || node === viewer);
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
      {shown.map((timer) => (
        <Fuse
          key={`${timer.node} ${timer.from} ${timer.deadline}`}
          timer={timer}
          layout={layout}
          window={window}
          x={x}
        />
      ))}
      {lanes.map((lane, i) =>
        stretchesIn(lane, window).map(({ from, to, term, role }) => {
          const thick = role === 'follower' ? layout.thin : layout.thick;
          const middle = layout.middles[i];
          if (middle === undefined || role === 'absent') return null;
          const [left, right] = [x(from), Math.max(x(from) + 1, x(to))];
          const pale = viewer !== null && layout.ids[i] !== viewer ? 'pale' : '';
          const className = `lane ${role} ${termClass(term)} ${pale}`;
          if (role === 'down' || role === 'unreachable') {
            return <path key={from} className={className} d={`M${left},${middle}H${right}`} />;
          }
          const place = { x: left, y: middle - thick / 2, width: right - left, height: thick };
          return (
            <g key={from} className={className}>
              <rect {...place} />
              {role === 'candidate' && <rect className="hatched" {...place} />}
            </g>
          );
        }),
      )}
    </g>
  );
});

interface Shown extends Stretch {
  readonly to: number;
}

/** Each range lasts until the next one begins. */
export function stretchesIn(lane: Sequence<Stretch>, [start, end]: Window): readonly Shown[] {
  const shown: Shown[] = [];
  let to = end;
  for (let i = lane.length; i > 0 && to > start; i--) {
    const stretch = lane.at(i);
    const from = Math.max(start, stretch.from);
    // An election begins a term. A node that only asks for pre-votes stays in its own, and keeps a thin lane.
    const asks = stretch.role === 'candidate' && i > 1 && lane.at(i - 1).term === stretch.term;
    if (from < to) shown.unshift({ ...stretch, from, to, ...(asks && { role: 'follower' }) });
    to = Math.min(to, stretch.from);
  }
  return shown;
}

/** An election timer from the moment it was set until it was reset. The height shows the remaining time. */
function Fuse({
  timer,
  layout,
  window,
  x,
}: Omit<Props, 'lanes' | 'timers' | 'viewer'> & { readonly timer: TimerStretch }) {
  const fuse = fuseOf(timer, layout, window[1]);
  if (fuse === null) return null;
  const { top, to, high } = fuse;
  const [left, right] = [x(timer.from), x(to)];
  return (
    <g className="fuse">
      <path d={`M${left},${top}H${right}V${top + high(to)}L${left},${top + high(timer.from)}Z`} />
      <path
        className="edge"
        d={`M${left},${top}V${top + high(timer.from)}L${right},${top + high(to)}`}
      />
    </g>
  );
}
