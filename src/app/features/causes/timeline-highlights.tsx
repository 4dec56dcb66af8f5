import type { CausalChain } from '../../../teaching/explain/causal-chain.js';
import { useAppState } from '../../ui/app-context.js';
import {
  timelineLaneY,
  createTimeScale,
  type TimelineLayout,
} from '../../diagrams/timeline/timeline-layout.js';
import { effectiveTimeWindow } from '../../diagrams/timeline/time-window.js';
import { stepNodePairs } from './chain-queries.js';
import './causes.css';

/** The causes on the timeline: a highlight from the first cause to the event, and a dot on the lane of each. */
export function TimelineCauseHighlights({
  trail: { steps },
  ids,
  layout,
}: {
  readonly trail: CausalChain;
  readonly ids: readonly string[];
  readonly layout: TimelineLayout;
}) {
  const { left, width, height, bandHeight, pitch } = layout;
  const timeWindow = useAppState((state) => state.timeWindow);
  const end = useAppState(({ branch, moment }) =>
    Math.max(branch.tip.world.time, moment.world.time),
  );
  const currentEvent = useAppState((state) => state.moment.world.events);
  const scale = createTimeScale(effectiveTimeWindow(timeWindow, end), left, width);
  const x = (time: number) => Math.max(left, Math.min(width, scale(time)));
  const from = x(steps[0]?.at ?? 0) - PADDING_PX;
  const to = x(steps.at(-1)?.at ?? 0) + PADDING_PX;
  return (
    <>
      <i className="lit-time" style={{ left: from, width: to - from, top: bandHeight }} />
      <svg className="lit-dots" width={width} height={height} aria-hidden="true">
        {(pitch === 0 ? [] : stepNodePairs({ steps })).map(({ step, node }) => (
          <circle
            key={`${step.event} ${node}`}
            className={step.event === currentEvent ? 'here' : ''}
            cx={x(step.at)}
            cy={timelineLaneY(layout, ids.indexOf(node))}
            r="3.5"
          />
        ))}
      </svg>
    </>
  );
}

const PADDING_PX = 4;
