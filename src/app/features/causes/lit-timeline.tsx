import type { Trail } from '../../../teaching/explain/causal-chain.js';
import { useSlice } from '../../ui/app-context.js';
import { middleOf, scaleFor, type Layout } from '../../diagrams/timeline/layout.js';
import { windowOf } from '../../diagrams/timeline/window.js';
import { placesOf } from './steps.js';
import './causes.css';

/** The causes on the timeline: a highlight from the first cause to the event, and a dot on the lane of each. */
export function LitTimeline({
  trail: { steps },
  ids,
  layout,
}: {
  readonly trail: Trail;
  readonly ids: readonly string[];
  readonly layout: Layout;
}) {
  const { left, width, height, band, pitch } = layout;
  const chosen = useSlice((state) => state.window);
  const end = useSlice(({ branch, moment }) => Math.max(branch.tip.world.time, moment.world.time));
  const now = useSlice((state) => state.moment.world.events);
  const scale = scaleFor(windowOf(chosen, end), left, width);
  const x = (time: number) => Math.max(left, Math.min(width, scale(time)));
  const from = x(steps[0]?.at ?? 0) - ROOM;
  const to = x(steps.at(-1)?.at ?? 0) + ROOM;
  return (
    <>
      <i className="lit-time" style={{ left: from, width: to - from, top: band }} />
      <svg className="lit-dots" width={width} height={height} aria-hidden="true">
        {(pitch === 0 ? [] : placesOf({ steps })).map(({ step, node }) => (
          <circle
            key={`${step.event} ${node}`}
            className={step.event === now ? 'here' : ''}
            cx={x(step.at)}
            cy={middleOf(layout, ids.indexOf(node))}
            r="3.5"
          />
        ))}
      </svg>
    </>
  );
}

const ROOM = 4;
