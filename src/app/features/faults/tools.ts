import { choicesOf } from '../../../core/simulation/choices.js';
import { groupsOf, regrouped } from '../../../core/simulation/groups.js';
import type { Tool } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { toggleLink } from './toggle-link.js';

/** Tools only work on the cluster view. */
function take(raftarium: Raftarium, tool: Tool): void {
  raftarium.show('cluster');
  raftarium.unfold(null);
  raftarium.hold(tool);
}

/** With this tool, pressing a link, or its two nodes one after the other, cuts or heals it. */
export function takeCutter(raftarium: Raftarium): void {
  raftarium.select(null);
  take(raftarium, {
    name: 'cut',
    link: (from, to) => toggleLink(raftarium, from, to),
    node(id) {
      const { selection } = raftarium.store.getState();
      const isSecond = selection?.kind === 'node' && selection.id !== id;
      raftarium.select(isSecond ? null : { kind: 'node', id });
      if (isSecond) toggleLink(raftarium, selection.id, id);
    },
  });
}

/** With this tool, pressing a node moves it to another group of the planned partition. */
export function takePartition(
  raftarium: Raftarium,
  groups = groupsOf(raftarium.playhead().moment.world),
): void {
  take(raftarium, {
    name: 'partition',
    groups,
    node: (id) => takePartition(raftarium, regrouped(groups, id)),
  });
}

export function toggleHand(raftarium: Raftarium): void {
  if (raftarium.store.getState().tool?.name === 'by-hand') raftarium.hold(null);
  else takeInHand(raftarium);
}

/** In manual mode, nothing happens by itself: pressing a message delivers it, and pressing a node fires its timer. */
export function takeInHand(raftarium: Raftarium): void {
  raftarium.turnTo('tool');
  take(raftarium, {
    name: 'by-hand',
    node(id) {
      const { timers } = choicesOf(raftarium.playhead().moment.world);
      const timer = timers.find(({ node, kind }) => node === id && kind !== 'retry');
      if (timer === undefined) raftarium.select({ kind: 'node', id });
      else raftarium.dispatch(timer.command);
    },
    message(exchange) {
      if (exchange.lost) raftarium.select({ kind: 'message', exchange, over: false });
      else raftarium.dispatch({ do: 'deliver', exchange: exchange.id });
    },
  });
}
