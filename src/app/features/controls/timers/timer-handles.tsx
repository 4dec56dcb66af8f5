import { findServer } from '../../../../core/simulation/world.js';
import type { TimerHandlesProps } from '../../../diagrams/stage/stage-layers.js';
import { longestTimeoutOf, remainingTimerMs } from '../../../diagrams/stage/timer-display.js';
import type { Playhead } from '../../../store/state/playhead.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { canSetTimer } from './can-set-timer.js';
import { RingHandle } from './ring-handle.js';
import { useStillPlayhead } from './use-still-playhead.js';
import './timers.css';

/** The handles with which the user drags the ends of the election rings. Keyboards use Inspect's table instead. */
export function TimerHandles(props: TimerHandlesProps): Markup {
  const playhead = useStillPlayhead();
  return playhead !== null && <HandlesAtPlayhead {...props} playhead={playhead} />;
}

function HandlesAtPlayhead({
  playhead: { moment, time },
  ...props
}: TimerHandlesProps & { readonly playhead: Playhead }): Markup {
  const spots = useDeepEqualSlice((state) =>
    props.geometry.spots.filter(({ id }) => canSetTimer(state, id)),
  );
  const timers = spots.flatMap((spot) => {
    const timer = findServer(moment.world, spot.id)?.node.electionTimer;
    return timer ? { ...spot, ms: remainingTimerMs(timer, time) } : [];
  });
  const longestTimeout = longestTimeoutOf(moment.world);
  return (
    <>
      {timers.map((timer) => (
        <RingHandle key={timer.id} {...props} {...{ timer, timers, longestTimeout }} />
      ))}
    </>
  );
}
