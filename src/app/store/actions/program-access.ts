import type { Branch } from '../../../core/history/run-source.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import type { Playhead } from '../state/playhead.js';
import type { WaitingTap } from './waiting-tap.js';

/**
 * The only way into the store for the console, frames and the element. Programs have no version, so these functions
 * must keep their behaviour: they animate nothing, and return with the result published.
 */
export interface ProgramAccess {
  readonly play: () => void;
  readonly pause: () => void;
  readonly dispatch: (command: SimulationCommand) => void;
  readonly seekTime: (time: number) => void;
  /** Advances for one time slice. Returns true if nothing is left to play before that time. */
  readonly advanceTowards: (time: number) => boolean;
  readonly playhead: () => Playhead;
  readonly branch: () => Branch;
}

interface Actions extends Pick<ProgramAccess, 'play' | 'seekTime'> {
  readonly advanceTowards: (time: number) => void;
  readonly dispatchAtOnce: ProgramAccess['dispatch'];
  readonly finishStepAnimation: () => void;
}

export function createProgramAccess(
  controller: PlayheadController,
  actions: Actions,
  tap: WaitingTap,
): ProgramAccess {
  /**
   * Returns whether all events up to `time` have been played. Comparing times is not enough: a time slice can end
   * between two events of the same ms, and a recording can end earlier.
   */
  function hasReached(time: number): boolean {
    const { run, latestBranch, playhead } = controller;
    const until = Math.min(time, run.endTimeOf(latestBranch.id));
    return playhead.time >= until && run.nextAt(latestBranch.id, playhead.moment) > until;
  }

  /** Lets a tap act before a program that comes after it. */
  const afterTap =
    <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
    (...args: Args): Result => {
      tap.finish();
      return call(...args);
    };

  /** A run that a program has paused or moved stays paused after the user's next action. */
  const pausing = <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
    afterTap((...args: Args): Result => {
      controller.stayPaused();
      return call(...args);
    });

  return {
    play: afterTap(() => {
      actions.finishStepAnimation();
      actions.play();
      controller.stopPolicy.isPlayedByProgram = true;
    }),
    pause: pausing(() => controller.pause()),
    dispatch: afterTap(actions.dispatchAtOnce),
    seekTime: pausing(actions.seekTime),
    advanceTowards: pausing((time) => {
      actions.advanceTowards(time);
      return controller.store.getState().liveSource !== null || hasReached(time);
    }),
    playhead: afterTap(() => controller.playhead),
    branch: afterTap(() => controller.latestBranch),
  };
}
