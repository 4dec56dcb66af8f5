import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import type { AppState } from '../../../store/state/app-state.js';
import { Timeline } from '../../../diagrams/timeline/timeline.js';
import { isClockHeld } from '../../../store/playback/clock-hold.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { BranchMenu } from '../branches/branch-menu.js';
import { CurrentTime } from './current-time.js';
import { PlaybackButtons } from './playback-buttons.js';
import { PlaybackBarContainer } from './playback-frame.js';
import { SpeedMenu } from './speed-menu.js';
import { useTimelineItems } from './use-timeline-items.js';
import { useTogglePlayback } from './use-toggle-playback.js';
import { UndoButtons } from './undo-buttons.js';

interface Props {
  /** In a lesson's step, the buttons move the run instead of turning the lesson's pages. This prepares a move forward. */
  readonly onBeforeAdvance?: (() => void) | undefined;
}

/** The bar at the bottom of the page. On a narrow page, the timeline is above the buttons. */
export function PlaybackBar({ onBeforeAdvance }: Props) {
  const { raftarium } = useApp();
  const playing = useAppState((state) => state.playing);
  const isHeld = useAppState((state) => state.playing && isClockHeld(state));
  const toggle = useTogglePlayback(onBeforeAdvance);
  const isInStep = onBeforeAdvance !== undefined;
  const atStart = useAppState(
    ({ moment, tool }) => moment.world.events === 0 && (isInStep || tool?.onStepBack === undefined),
  );
  function step(direction: 1 | -1): void {
    if (isInStep && playing) raftarium.togglePlayback();
    if (direction === 1) onBeforeAdvance?.();
    if (direction === -1 && isInStep) raftarium.stepBack();
    else raftarium.stepOver(direction);
  }
  return (
    <PlaybackBarContainer>
      <PlaybackButtons
        playing={playing}
        isHeld={isHeld}
        isAtStart={atStart}
        toStart={() => raftarium.seekStart()}
        toggle={toggle}
        step={step}
      />
      <div className="clock">
        <CurrentTime />
        <SpeedMenu />
      </div>
      <div className="transport-track">
        <UndoButtons />
        <RunTrack isHeld={isHeld} />
      </div>
    </PlaybackBarContainer>
  );
}

/** True if the user has just acted in a paused challenge, where the action has no effect until they press Play. */
const isChallengeAwaitingPlay = ({
  runDescription,
  playing,
  tool,
  branch,
  moment,
}: AppState): boolean =>
  runDescription !== null &&
  hasChallengeGoal(runDescription) &&
  !playing &&
  tool === null &&
  branch.actions.at(-1)?.after === moment.world.events - 1 &&
  branch.tip.world.events === moment.world.events;

/** The timeline, and the buttons at its right end. */
function RunTrack({ isHeld }: { readonly isHeld: boolean }) {
  const words = useWords().playback;
  const { raftarium } = useApp();
  const awaitsPlay = useAppState(isChallengeAwaitingPlay);
  const isZoomed = useAppState(({ timeWindow }) => timeWindow !== null);
  return (
    <>
      <Timeline {...useTimelineItems()} />
      {(isHeld || awaitsPlay) && (
        <div className="held-note">
          <span>{isHeld ? words.paused : words.awaitsPlay}</span>
        </div>
      )}
      <div className="timeline-buttons">
        {isZoomed && (
          <button type="button" onClick={() => raftarium.setTimeWindow(null)}>
            {words.wholeRun}
          </button>
        )}
        <BranchMenu />
      </div>
    </>
  );
}
