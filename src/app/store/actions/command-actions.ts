import type { Moment } from '../../../core/history/moment.js';
import type { Branch } from '../../../core/history/run-source.js';
import type { Run } from '../../../core/history/run.js';
import { commandsToRestoreTimers } from '../../../core/history/script-timing.js';
import type { NodeId } from '../../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../../core/simulation/command.js';
import { pausesForAnimations } from '../playback/visible-highlight.js';
import { isOnDetour, isScriptedRun, captureDetourStart, withDetourStart } from '../modes/detour.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { setActiveTool } from './active-tool.js';
import {
  lessonToolOf,
  type ClientRequestStatus,
  type MakeLeaderAttempt,
  type Tool,
} from '../state/app-state.js';
import type { Playhead } from '../state/playhead.js';
import type { UndoRecorder } from '../undo/undo-recorder.js';
import { EMPTY_UNDO_HISTORY } from '../state/undo-history.js';
import {
  scheduleMakeLeaderAttempt,
  seekToMakeLeaderResult,
  pendingMakeLeaderAttempt,
  cancelMakeLeaderAttempt,
} from './leader-attempt.js';
import {
  commandToCampaign,
  resumePlanToElectServer,
  planToElectServer,
} from '../../../teaching/episodes/leader-plan.js';
import { findElectionResultEvent } from '../../../teaching/episodes/lost-election.js';

/** The commands that cancel an unfinished Make leader, because they ask for a different election. */
const ELECTION_COMMANDS = new Set<SimulationCommand['do']>([
  'time-out',
  'set-timer',
  'transfer',
  'meet',
  'cluster',
]);

/** The commands of the panel's own fields. The panel stays open, so that the user can fill in the next field. */
const PANEL_FIELD_COMMANDS = new Set<SimulationCommand['do']>(['set-timer', 'link']);

/** The commands with which the user arranges the next events in a paused run. They never resume it. */
const BY_HAND_COMMANDS = new Set<SimulationCommand['do']>(['set-timer', 'deliver']);

/** The commands that adjust a server while the user keeps looking at it. */
const ADJUSTMENT_COMMANDS = new Set<SimulationCommand['do']>(['set-timer', 'clock']);

interface PublishOptions {
  /** True if the result is published later, after an animation. */
  readonly defersResult?: boolean;
}

/** Adds a command at the playhead, and returns its branch and the moment before it. A generated run first gets ordinary timers. */
function addCommand(
  run: Run,
  start: Branch,
  playhead: Playhead,
  command: SimulationCommand,
): { readonly branch: Branch; readonly before: Moment } {
  const at = Math.floor(playhead.time);
  let [branch, moment] = [start, playhead.moment];
  for (const next of commandsToRestoreTimers(run.origin, branch, moment.world)) {
    branch = run.addAction(branch.id, moment, { at, command: next });
    moment = branch.tip;
  }
  return { branch: run.addAction(branch.id, moment, { at, command }), before: moment };
}

export function createCommandActions(
  controller: PlayheadController,
  recorder: UndoRecorder,
  { play, resumeForAction }: Readonly<Record<'play' | 'resumeForAction', () => void>>,
  tryAnimateFrom: (origin: Playhead) => boolean,
) {
  const { getState: get, setState: set } = controller.store;
  const { stopPolicy } = controller;

  /**
   * Carries out a command at the playhead. If the playhead is in the past, the command starts a new branch. A scripted
   * run always branches, so that the script can continue unchanged afterwards. `spanLength` is the number of commands
   * that the user's action has had so far.
   */
  function carryOut(command: SimulationCommand, options: PublishOptions, spanLength = 1): void {
    const { liveSource, tool, presenting } = get();
    // Collapse the panel, because on a phone it would cover the command's effect. In presenter mode it stays open,
    // because it is beside the cluster.
    if (!presenting && get().isPanelExpanded && !PANEL_FIELD_COMMANDS.has(command.do))
      set({ isPanelExpanded: false });
    if (liveSource !== null) {
      liveSource.dispatch(command);
      return;
    }
    if (tool?.onCommand?.(command) === true) return;
    const { run, branch, playhead } = controller;
    const { time } = playhead;
    const state = { ...get(), branch };
    const startsDetour = isScriptedRun(state) && !isOnDetour(state);
    const targetBranch = startsDetour ? run.fork(branch.id, playhead.moment.world.events) : branch;
    const { branch: nextBranch, before } = addCommand(run, targetBranch, playhead, command);
    const moment = nextBranch.tip;
    const forked = nextBranch.id !== branch.id;
    if (startsDetour || (forked && !isScriptedRun(state)))
      set(withDetourStart(get(), captureDetourStart(state, playhead)));
    controller.branch = nextBranch;
    const startsHighlight = get().playing && pausesForAnimations(get());
    controller.playhead = {
      moment,
      time,
      spanLength,
      ...(startsHighlight && { highlightProgress: 0 }),
    };
    const asked = moment.world.event.facts.find((fact) => fact.kind === 'client-asked');
    set({
      showsGreeting: false,
      ...(asked && {
        clientRequest: { call: asked.call, command: asked.command, node: asked.node, answer: null },
      }),
    });
    controller.recordMoment(moment, before);
    if (options.defersResult !== true) controller.publish();
    if (forked) controller.publishBranches();
    if (startsDetour) lessonToolOf(tool)?.onDetourStart?.();
  }

  /**
   * Carries out commands as one undoable action. If Make leader is in progress, it is planned again from the new state
   * where possible.
   */
  function carryOutAll(commands: readonly SimulationCommand[], options: PublishOptions): void {
    if (get().isAnimatingStep) controller.publish();
    recorder.asOneAction(commands, () => {
      const attempt = cancelMakeLeaderAttempt(controller);
      for (const [i, command] of commands.entries()) carryOut(command, options, i + 1);
      if (attempt === null) return;
      const isOverruled = commands.some((command) => ELECTION_COMMANDS.has(command.do));
      const plan = isOverruled
        ? null
        : resumePlanToElectServer(controller.playhead.moment.world, attempt.node);
      if (plan !== null) scheduleMakeLeaderAttempt(controller, attempt.node, plan);
      if (stopPolicy.pausesAtElectionResult && pendingMakeLeaderAttempt(controller) === null)
        controller.pauseUntilPlay();
    });
  }

  /** Carries out a person's commands. In a paused run, delivered messages travel before the diagrams show the result. */
  function dispatchAll(commands: readonly SimulationCommand[]): void {
    if (commands.length === 0) return;
    if (!commands.some((command) => BY_HAND_COMMANDS.has(command.do))) resumeForAction();
    const origin = controller.playhead;
    const travels = !get().playing && commands.some((command) => command.do === 'deliver');
    // Delivering a message by hand is a step.
    if (travels) controller.stayPaused();
    carryOutAll(commands, { defersResult: travels });
    if (travels && !tryAnimateFrom(origin)) controller.publish();
    if (!commands.some((command) => ADJUSTMENT_COMMANDS.has(command.do))) endLookAtServer(commands);
  }

  /**
   * Returns to the user's own tab if a click on a server has opened Inspect. A server that the commands were about stays
   * selected, so that the key that crashed it can also restart it.
   */
  function endLookAtServer(commands: readonly SimulationCommand[]): void {
    const { selection, tab, baseTab } = get();
    if (selection?.kind !== 'node' || selection.by !== undefined || tab === baseTab) return;
    const isTarget = commands.some((command) => 'node' in command && command.node === selection.id);
    set(isTarget ? { tab: baseTab } : { selection: null });
  }

  function startAttempt(node: NodeId): void {
    const { run, branch, playhead } = controller;
    const { moment } = playhead;
    const plan = planToElectServer(
      moment.world,
      node,
      (command) => addCommand(run.copy(), branch, playhead, command).branch.tip.world,
    );
    const first = plan?.first ?? commandToCampaign(moment.world, node);
    carryOut(first, {});
    const isTakenByLesson = controller.latestBranch.actions.at(-1)?.timed.command !== first;
    if (isTakenByLesson) return;
    scheduleMakeLeaderAttempt(
      controller,
      node,
      plan ?? {
        actions: [],
        resultEvent: findElectionResultEvent(controller.playhead.moment, node),
      },
    );
  }

  return {
    dispatchAll,

    /** Carries out a command without an animation, and publishes its result at once. */
    dispatchAtOnce: (command: SimulationCommand): void => carryOutAll([command], {}),

    /**
     * Tries to make a simulated server the leader. If the server cannot win, it runs for election once and loses. A
     * paused run plays until the result.
     */
    makeLeader(node: NodeId): void {
      resumeForAction();
      recorder.asOneAction('make-leader', () => {
        if (cancelMakeLeaderAttempt(controller) !== null && stopPolicy.pausesAtElectionResult)
          controller.pauseUntilPlay();
        startAttempt(node);
      });
      // In manual mode, jump to the result instead of playing, because playing would end that mode.
      if (get().tool?.name === 'by-hand') return seekToMakeLeaderResult(controller);
      const playsToResult = !get().playing && pendingMakeLeaderAttempt(controller) !== null;
      if (playsToResult) play();
      stopPolicy.pausesAtElectionResult = playsToResult;
    },

    /** Continues Make leader on the open branch after a reload, which gives the branches new IDs. */
    restoreLeaderAttempt(attempt: MakeLeaderAttempt): void {
      set({ leaderAttempt: { ...attempt, branch: controller.branch.id } });
    },

    dispatch: (command: SimulationCommand): void => dispatchAll([command]),

    sendClientRequest(command: string, to: NodeId = CURRENT_LEADER_ALIAS): void {
      this.dispatch({ do: 'request', to, command });
    },

    /** Shows the user's request to real processes, and its result. */
    setClientRequest(clientRequest: ClientRequestStatus): void {
      set({ clientRequest });
    },

    /** Activates a tool. Pass null to clear it. */
    setTool(tool: Tool | null): void {
      if (tool?.name === 'by-hand') controller.pause();
      // Clear the history, so that Undo cannot leave the lesson's step.
      if (tool?.name === 'lesson') set({ undoHistory: EMPTY_UNDO_HISTORY });
      setActiveTool(controller, tool);
      // Publish again, because the tool may highlight something else.
      controller.publish();
    },
  };
}
