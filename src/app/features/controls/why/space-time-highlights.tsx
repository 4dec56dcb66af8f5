import type { CausalChain } from '../../../../teaching/explain/causes/causal-chain.js';
import { useAppState } from '../../../ui/app-context.js';
import { nodeLaneY, type SpaceTimeLayout } from '../../../diagrams/space-time/space-time-layout.js';
import { CAUSE_BADGE_WIDTH_PX, CauseNumberBadge } from './cause-number-badge.js';
import { causeNumberOf, causeStepNodePairs } from './chain-queries.js';
import { axisOf } from '../../../../core/history/run-axis.js';
import './causes.css';

interface Props {
  readonly chain: CausalChain;
  readonly layout: SpaceTimeLayout;
  readonly x: (position: number) => number;
}

/** Highlights the causes in the space-time diagram. */
export function SpaceTimeCauseHighlights({ chain, layout, x }: Props) {
  const axis = useAppState((state) => axisOf(state.branch));
  return causeStepNodePairs(chain).map(({ step, node }) => (
    <circle
      key={`${step.event} ${node}`}
      className="lit-node"
      cx={x(axis.positionOf(step.at, step.event))}
      cy={nodeLaneY(layout, node) ?? 0}
      r={layout.thick / 2 + 10 * layout.scale}
    />
  ));
}

/** Draws the number of each cause in the space-time diagram, below the node's lane and just left of the event. */
export function SpaceTimeCauseNumbers({ chain, layout, x }: Props) {
  const axis = useAppState((state) => axisOf(state.branch));
  const currentEvent = useAppState((state) => state.moment.world.events);
  return (
    <g className="lit-lanes" aria-hidden="true">
      {causeStepNodePairs(chain).map(({ step, node }) => {
        const middle = nodeLaneY(layout, node);
        return (
          middle !== null && (
            <CauseNumberBadge
              key={`${step.event} ${node}`}
              number={causeNumberOf(chain, step.event)}
              isCurrent={step.event === currentEvent}
              x={x(axis.positionOf(step.at, step.event)) - CAUSE_BADGE_WIDTH_PX / 2 - 5}
              y={middle + layout.thick / 2 + 13}
            />
          )
        );
      })}
    </g>
  );
}
