import type { Trail } from '../../../teaching/explain/causal-chain.js';
import { useSlice } from '../../ui/app-context.js';
import { middleOf, type Layout } from '../../diagrams/space-time/layout.js';
import { STEP_NUMBER, StepNumber } from './step-number.js';
import { numberOf, placesOf } from './steps.js';
import './causes.css';

interface Props {
  readonly trail: Trail;
  readonly layout: Layout;
  readonly x: (time: number) => number;
}

/** Highlights the causes in the space-time diagram. */
export function LitSpots({ trail, layout, x }: Props) {
  return placesOf(trail).map(({ step, node }) => (
    <circle
      key={`${step.event} ${node}`}
      className="lit-node"
      cx={x(step.at)}
      cy={middleOf(layout, node) ?? 0}
      r={layout.thick / 2 + 10 * layout.scale}
    />
  ));
}

/** The numbers of the causes in the space-time diagram, below each lane and before its time. */
export function LitLanes({ trail, layout, x }: Props) {
  const now = useSlice((state) => state.moment.world.events);
  return (
    <g className="lit-lanes" aria-hidden="true">
      {placesOf(trail).map(({ step, node }) => {
        const middle = middleOf(layout, node);
        return (
          middle !== null && (
            <StepNumber
              key={`${step.event} ${node}`}
              number={numberOf(trail, step.event)}
              here={step.event === now}
              x={x(step.at) - STEP_NUMBER / 2 - 5}
              y={middle + layout.thick / 2 + 13}
            />
          )
        );
      })}
    </g>
  );
}
