import type { NodeId } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../core/simulation/command.js';
import { hasBeats } from './beats.js';
import { isOnDetour, isScriptedRun, detourStartAt, withDetourStart } from './detour.js';
import type { PlayheadController } from './playhead-controller.js';
import { setActiveTool } from './active-tool.js';
import { lessonToolOf, type ClientRequestStatus, type Tool } from './app-state.js';
import type { UndoRecorder } from './undo-recorder.js';
import { EMPTY_UNDO_HISTORY } from './undo-history.js';

export function createCommandActions(controller: PlayheadController, recorder: UndoRecorder) {
  const { getState: get, setState: set } = controller.store;

  /**
   * Carries out a command at the playhead. In the past, this starts a new branch. In a scripted run it always does,
   * so that the script can continue unchanged afterwards.
   */
  function carryOut(command: SimulationCommand): void {
    const { liveSource, tool, presenting } = get();
    // On a phone, the expanded panel covers the command's effect. In presenter mode it lies beside the cluster.
    if (!presenting && get().isPanelExpanded) set({ isPanelExpanded: false });
    if (liveSource !== null) {
      liveSource.dispatch(command);
      return;
    }
    if (tool?.onCommand?.(command) === true) return;
    const { run, branch, playhead } = controller;
    const { moment: before, time } = playhead;
    const state = { ...get(), branch };
    const startsDetour = isScriptedRun(state) && !isOnDetour(state);
    const targetBranch = startsDetour ? run.fork(branch.id, before.world.events) : branch;
    const nextBranch = run.addAction(targetBranch.id, before, { at: Math.floor(time), command });
    const moment = nextBranch.tip;
    const forked = nextBranch.id !== branch.id;
    if (startsDetour || (forked && !isScriptedRun(state)))
      set(withDetourStart(get(), detourStartAt(state, playhead)));
    controller.branch = nextBranch;
    const startsBeat = get().playing && hasBeats(get());
    controller.playhead = { moment, time, ...(startsBeat && { beatProgress: 0 }) };
    set({ showsGreeting: false });
    const requestFact = moment.world.event.facts.find((fact) => fact.kind === 'client-asked');
    if (requestFact !== undefined) {
      const { call, node } = requestFact;
      set({ clientRequest: { call, command: requestFact.command, node, answer: null } });
    }
    controller.recordMoment(moment, before);
    controller.publish();
    if (forked) controller.publishBranches();
    if (startsDetour) lessonToolOf(tool)?.onDetourStart?.();
  }

  /** Carries out commands as one action, which Undo takes back as a whole. */
  function dispatchAll(commands: readonly SimulationCommand[]): void {
    recorder.asOneAction(commands, () => {
      for (const command of commands) carryOut(command);
    });
  }

  return {
    dispatchAll,

    dispatch: (command: SimulationCommand): void => dispatchAll([command]),

    sendClientRequest(command: string, to: NodeId = CURRENT_LEADER_ALIAS): void {
      this.dispatch({ do: 'request', to, command });
    },

    /** Shows the user's request to real processes, and its result. */
    setClientRequest(clientRequest: ClientRequestStatus): void {
      set({ clientRequest });
    },

    /** Null clears the tool. */
    setTool(tool: Tool | null): void {
      if (tool?.name === 'by-hand') controller.pause();
      // Undo must not lead out of a lesson's step.
      if (tool?.name === 'lesson') set({ undoHistory: EMPTY_UNDO_HISTORY });
      setActiveTool(controller, tool);
      // A tool can have marks of its own.
      controller.publish();
    },
  };
}
