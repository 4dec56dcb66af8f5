import type { NodeId } from '../../core/raft/node.js';
import { LEADER, type Command } from '../../core/simulation/command.js';
import { isAside, isPrepared, leftAt } from './detour.js';
import type { Here } from './run-cursor.js';
import { hold } from './active-tool.js';
import type { Asked, Tool } from './state.js';

export function acting(here: Here) {
  const { getState: get, setState: set } = here.store;
  return {
    /**
     * Carries out a command at the playhead. In the past, this starts a new branch. In a scripted run it always does,
     * so that the script can continue unchanged afterwards.
     */
    dispatch(command: Command): void {
      const { watched, tool, sheet, tab } = get();
      // The cluster must be visible to show the command's effect.
      if (sheet === null ? tab === 'state' : sheet === 'act') set({ tall: false });
      if (watched !== null) {
        watched.act(command);
        return;
      }
      if (tool?.command?.(command) === true) return;
      const { run, branch, playhead } = here;
      const { moment: before, time } = playhead;
      const state = { ...get(), branch };
      const leaves = isPrepared(state) && !isAside(state);
      const on = leaves ? run.fork(branch.id, before.world.events) : branch;
      const now = run.act(on.id, before, { at: Math.floor(time), command });
      const moment = now.tip;
      const forked = now.id !== branch.id;
      if (leaves || (forked && !isPrepared(state))) set({ left: leftAt(state, playhead) });
      here.branch = now;
      here.playhead = { moment, time };
      set({ greets: false });
      const asked = moment.world.event.facts.find((fact) => fact.kind === 'client-asked');
      if (asked?.kind === 'client-asked') {
        set({
          asked: { call: asked.call, command: asked.command, node: asked.node, answer: null },
        });
      }
      here.absorb(moment, before);
      here.publish();
      if (forked) here.publishTree();
    },

    request(command: string, to: NodeId = LEADER): void {
      this.dispatch({ do: 'request', to, command });
    },

    /** Shows the user's request to real processes, and its result. */
    askedOf(asked: Asked): void {
      set({ asked });
    },

    /** Null clears the tool. */
    hold(tool: Tool | null): void {
      if (tool?.name === 'by-hand') here.pause();
      hold(here, tool);
    },
  };
}
