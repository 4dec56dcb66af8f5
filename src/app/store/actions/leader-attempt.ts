/*
 * The Make leader action adds all its planned commands to the branch at once, ahead of the playhead. Stepping, links
 * and Undo therefore treat them like any other commands.
 */
import type { NodeId } from '../../../core/raft/node.js';
import type { PlanToElectServer } from '../../../teaching/episodes/leader-plan.js';
import type { MakeLeaderAttempt } from '../state/app-state.js';
import type { PlayheadController } from '../playback/playhead-controller.js';

/**
 * Returns the Make leader attempt that is in progress at the playhead, or null if there is none or it has reached its
 * result.
 */
export function pendingMakeLeaderAttempt(controller: PlayheadController): MakeLeaderAttempt | null {
  const attempt = controller.store.getState().leaderAttempt;
  if (attempt?.branch !== controller.branch.id) return null;
  const hasBegun = controller.playhead.moment.world.events >= attempt.firstEvent;
  return hasBegun && controller.latestBranch.tip.world.events < attempt.resultEvent
    ? attempt
    : null;
}

/** Adds a plan to the branch, which must end at the playhead. */
export function scheduleMakeLeaderAttempt(
  controller: PlayheadController,
  node: NodeId,
  { actions, resultEvent }: PlanToElectServer,
): void {
  const { run, playhead, store } = controller;
  const branch = controller.branch.id;
  let tip = playhead.moment;
  for (const { after, timed } of actions) {
    for (let events = tip.world.events; events < after; events++) tip = run.next(branch, tip);
    ({ tip } = run.addAction(branch, tip, timed));
  }
  const firstEvent = playhead.moment.world.events;
  store.setState({ leaderAttempt: { node, branch, firstEvent, resultEvent } });
  controller.publishBranches();
}

/**
 * Cancels the unfinished attempt and returns it. Its future commands are removed, because otherwise the user's next
 * action would start a branch.
 */
export function cancelMakeLeaderAttempt(controller: PlayheadController): MakeLeaderAttempt | null {
  const { run, playhead, store } = controller;
  if (store.getState().leaderAttempt === null) return null;
  const attempt = pendingMakeLeaderAttempt(controller);
  const { id, actions } = controller.latestBranch;
  if (attempt !== null && actions.some(({ after }) => after >= playhead.moment.world.events)) {
    run.truncate(id, playhead.moment);
    controller.publishBranches();
  }
  store.setState({ leaderAttempt: null });
  return attempt;
}

/** Moves the playhead to the result of the unfinished attempt, or to a violation before it. */
export function seekToMakeLeaderResult(controller: PlayheadController): void {
  const { resultEvent = 0 } = pendingMakeLeaderAttempt(controller) ?? {};
  while (controller.playhead.moment.world.events < resultEvent) {
    const { moment: before, time } = controller.playhead;
    const moment = controller.moments.next(before);
    controller.playhead = { moment, time: Math.max(time, moment.world.time) };
    if (moment === before || !controller.recordMoment(moment, before)) break;
  }
  controller.pause();
}
