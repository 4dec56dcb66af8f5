import type { NodeId } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../core/simulation/command.js';
import { hasBeats } from './beats.js';
import { isOnDetour, isScriptedRun, detourStartAt, withDetourStart } from './detour.js';
import type { PlayheadController } from './playhead-controller.js';
import { setActiveTool } from './active-tool.js';
import { lessonToolOf, type ClientRequestStatus, type Tool } from './app-state.js';

export function createCommandActions(controller: PlayheadController) {
  const { getState: get, setState: set } = controller.store;
  return {
    /**
     * Carries out a command at the playhead. In the past, this starts a new branch. In a scripted run it always does,
     * so that the script can continue unchanged afterwards.
     */
    dispatch(command: SimulationCommand): void {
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
      const forksFreePlay = forked && !isScriptedRun(state);
      if (startsDetour || forksFreePlay)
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
    },

    /** Carries out several commands as one action of the user. */
    dispatchAll(commands: readonly SimulationCommand[]): void {
      for (const command of commands) this.dispatch(command);
    },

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
      setActiveTool(controller, tool);
    },
  };
}
