import type { Moment } from '../../../core/history/moment.js';
import { axisOf } from '../../../core/history/run-axis.js';
import type { RunOutcome } from '../../../core/history/record/outcome-types.js';
import { findFinalTallies } from '../../../teaching/explain/failed-election.js';
import { lessonProgressOf, type AppState, type Tool } from '../state/app-state.js';
import type { BranchActions } from './branch-actions.js';
import { delegateToTool } from './active-tool.js';
import { isOnDetour, stepBackEndsDetour } from '../modes/detour.js';
import type { ViewActions } from './view-actions.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import type { Playhead } from '../state/playhead.js';
import type { StepSize } from '../state/preferences.js';
import {
  planStepAnimation,
  ROUND_ANIMATION_MS,
  STEP_ANIMATION_MS,
} from '../state/step-animation.js';
import { stopAtSameMoment } from '../playback/scenario-stops.js';
import {
  explainedAsStep,
  findNextStep,
  findPreviousStep,
  findStepAbout,
  isEarlier,
  isInsideFold,
  type BranchHistoryWithStops,
} from '../playback/step-targets.js';
import { presentedClass } from '../modes/class-item.js';
import { isAtImpossibleAction } from '../../../teaching/explain/recent-facts.js';

/** The frame loop reports no elapsed time for its first frame, so an animation starts this many real ms in. */
const FIRST_FRAME_MS = 16;

/**
 * Returns the step size that applies. Lessons, Predict and By hand are about single messages. So are real servers, where
 * any one message can reveal a bug.
 */
function stepSizeOf({ preferences: { stepSize }, tool, moment }: AppState): StepSize {
  const needsMessages =
    moment.isObserved || ['lesson', 'predict', 'by-hand'].includes(tool?.name ?? '');
  return stepSize === 'round' && needsMessages ? 'message' : stepSize;
}

/** Actions that move the playhead by one step or one event. They all pause the run. */
export function createStepActions(
  controller: PlayheadController,
  viewActions: ViewActions,
  branchActions: BranchActions,
) {
  const { getState: get, setState: set } = controller.store;
  /**
   * Maps the playhead after each step to the playhead before it. A step back can then return to exactly where the user
   * had paused.
   */
  const stepOrigins = new WeakMap<Playhead, Playhead>();
  let isAnimationHeld = false;
  let canAnimate: (() => boolean) | undefined;

  const steppedBranch = (): BranchHistoryWithStops =>
    controller.steppedBranch(get(), stepSizeOf(get()));

  function stepForward(): void {
    controller.stayPaused();
    // Pausing finishes the highlight animation, so that a step back does not return to the middle of it.
    if (get().playing) controller.pause();
    const origin = controller.playhead;
    const target = findNextStep(origin, steppedBranch());
    if (!isEarlier(origin, target)) return;
    // Deselect a message whose exchange has ended. Otherwise, Inspect would show that message above the changes made by
    // an unrelated event.
    const { selection, tab } = get();
    if (selection?.kind === 'message' && selection.hasEnded && tab === 'inspect')
      set({ selection: null });
    if (target.skipped && get().tool?.stopAt === undefined) controller.moveTo(target);
    else advanceTo(target);
    if (!isAtImpossibleAction(origin.moment)) stepOrigins.set(controller.playhead, origin);
    forgetRepeatedStepBefore(origin);
    const maxMs = stepSizeOf(get()) === 'round' ? ROUND_ANIMATION_MS : STEP_ANIMATION_MS;
    if (!tryAnimateFrom(origin, maxMs)) controller.pause();
  }

  /** Of the steps inside a fold, only the first and the latest are retraced. Going back would otherwise visit every round again. */
  function forgetRepeatedStepBefore(step: Playhead): void {
    const repeated = stepOrigins.get(step);
    const first = repeated && stepOrigins.get(repeated);
    if (first && [first, repeated, step].every((one) => isInsideFold(one, steppedBranch())))
      stepOrigins.set(step, first);
  }

  function stepBack(): void {
    controller.stayPaused();
    const origin = controller.playhead;
    const target = stepOrigins.get(origin) ?? findPreviousStep(origin, steppedBranch());
    if (stepBackEndsDetour({ ...get(), branch: controller.branch }, target.moment.world.events)) {
      branchActions.endDetour();
      return;
    }
    controller.moveTo(target);
    tryAnimateFrom(origin);
  }

  /** Advances event by event, unless a question or a safety violation comes before the target. */
  function advanceTo(target: Playhead): void {
    while (controller.playhead.moment.world.events < target.moment.world.events)
      if (!advanceOneEvent()) return;
    controller.playhead = { ...target, moment: controller.playhead.moment };
  }

  /**
   * Plays the next event. If a tool such as Predict asks about that event, the playhead stops just before it instead.
   * Returns false if the run should not advance further.
   */
  function advanceOneEvent(): boolean {
    const { moment: before, time } = controller.playhead;
    // Call `set` only if the value changes. A step can pass hundreds of events, and every `set` runs all selectors.
    if (get().showsGreeting) set({ showsGreeting: false });
    const stop = get().tool?.stopAt?.(before) ?? null;
    if (stop === 'before') {
      controller.playhead = {
        moment: before,
        time: Math.max(time, controller.moments.nextAt(before)),
      };
      return false;
    }
    const moment = controller.moments.next(before);
    const isSafe = controller.recordMoment(moment, before);
    controller.playhead = { moment, time: Math.max(time, moment.world.time), spanLength: 1 };
    return isSafe && stop === null && moment !== before;
  }

  /** Animates the way from `origin` to the playhead. Returns false if there is nothing to show, or if motion is not wanted. */
  function tryAnimateFrom(origin: Playhead, maxMs = STEP_ANIMATION_MS): boolean {
    if (canAnimate?.() !== true) return false;
    const { playhead, branch, past } = controller;
    // Half a second of everything in a fold would only flicker.
    if (isEarlier(origin, playhead) ? playhead.skipped : (origin.skipped ?? playhead.skipped))
      return false;
    const step = planStepAnimation(origin, playhead, axisOf(branch), past.peek, maxMs);
    if (step === null) return false;
    isAnimationHeld = false;
    controller.animateStep(step, FIRST_FRAME_MS);
    set({ isAnimatingStep: true, pausedWhileHidden: false });
    return true;
  }

  /** Goes to the step that is about a moment's event. That step can end after the recorded part of the branch. */
  function goToStepAbout(moment: Moment): void {
    const step = findStepAbout(moment, steppedBranch());
    const { source, latestBranch, moments } = controller;
    const { events } = step.moment.world;
    let reached = source.at(latestBranch.id, Math.min(events, latestBranch.tip.world.events));
    while (reached.world.events < events) reached = moments.next(reached);
    controller.moveTo({ ...step, moment: reached });
  }

  /** Shows the result of the step that is being animated, if there is one. */
  function finishStepAnimation(): void {
    if (get().isAnimatingStep) controller.publish();
  }

  return {
    finishStepAnimation,
    stepBack,
    tryAnimateFrom,

    /** Enables step animations whenever `condition` holds. Until a frame loop calls this, steps are immediate. */
    animateStepsWhile(condition: () => boolean): void {
      canAnimate = condition;
    },

    /** Freezes the current step's animation, or lets it continue. */
    holdStepAnimation(isHeld: boolean): void {
      isAnimationHeld = isHeld;
    },

    advanceStepAnimation(realMs: number): void {
      if (get().playing) finishStepAnimation();
      else if (!isAnimationHeld) controller.advanceWait(realMs);
    },

    /**
     * Plays the next event and pauses. If a tool such as Predict asks about that event, the playhead stops just before
     * it instead.
     */
    stepEvent(): void {
      controller.stayPaused();
      advanceOneEvent();
      controller.pause();
    },

    /** Returns the state to which the next step leads, without moving there. */
    previewNextStep: (): AppState =>
      controller.previewAt(findNextStep(controller.playhead, steppedBranch())),

    /** Explains the event at the playhead as the step that ends there, which can be a whole round. */
    explainAsStep(): void {
      const playhead = explainedAsStep(controller.playhead, steppedBranch());
      if (playhead.spanLength !== controller.playhead.spanLength) controller.moveTo(playhead);
    },

    /** Goes to the step that is about an event. Throws a RangeError if this branch has fewer events. */
    seekStep: (event: number): void =>
      goToStepAbout(controller.source.at(controller.branch.id, event)),

    /** Goes to the step that announces an outcome. For a failed election, that is when its last reply arrives. */
    seekOutcome(outcome: RunOutcome): void {
      const moment = controller.source.at(controller.branch.id, outcome.event);
      const isFailure = outcome.kind === 'split-election' || outcome.kind === 'lost-election';
      // A lesson or Predict must not be taken past its questions.
      const mayGoOn = isFailure && get().tool === null;
      goToStepAbout(mayGoOn ? findFinalTallies(outcome, moment, controller.past.peek) : moment);
    },

    stepBackEvent(): void {
      controller.stayPaused();
      controller.goToEvent(Math.max(0, controller.playhead.moment.world.events - 1));
    },

    /** Goes to the next or the previous step, unless a lesson or a class handles the press itself. */
    stepOver(direction: 1 | -1): void {
      finishStepAnimation();
      const stepIn = (tool: Tool) =>
        direction === 1 ? tool.onAdvance?.('step') : tool.onStepBack?.();
      if (delegateToTool(controller, stepIn)) return;
      const neighbour = stopAtSameMoment(get(), direction);
      if (neighbour !== null && get().activeClass?.slideAt(get()) !== 'end') {
        controller.moveTo({ ...controller.playhead, stopNumber: neighbour.number });
        return controller.stayPaused();
      }
      const { tool } = get();
      // Do not advance the class from here during a lesson, because the lesson opens the next item itself after its
      // last step.
      const isInLessonOrDetour =
        lessonProgressOf(tool) !== undefined || isOnDetour({ ...get(), branch: controller.branch });
      if (!isInLessonOrDetour && presentedClass(get())?.stepToItem(direction) === true) return;
      viewActions.restoreTabIfPresenting();
      if (direction === 1) stepForward();
      else stepBack();
    },
  };
}
