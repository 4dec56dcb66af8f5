import {
  leaderOf,
  linkName,
  rulesOf,
  serverOf,
  type World,
} from '../../../core/simulation/world.js';
import { hasQuorum, votersOf } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { isFlying, type Exchange } from '../../../core/simulation/exchange.js';
import type { Command } from '../../../core/simulation/command.js';
import type { Selection } from '../../store/state.js';

/** An action whose button need not name its target, because the target is selected. */
type Name =
  | 'restart'
  | 'heal'
  | 'healLink'
  | 'crash'
  | 'cutOff'
  | 'freeze'
  | 'thaw'
  | 'timeOut'
  | 'cut'
  | 'deliver'
  | 'drop'
  | 'delay'
  | 'duplicate';

/** An action: its name in the language files, its command, and its node if the button must name it. */
export type Act = { readonly command: Command } & (
  | { readonly name: Name; readonly node?: never }
  | { readonly name: 'restart' | 'crashLeader' | 'cutOff'; readonly node: string }
);

/** The selected element, if it allows actions. A finished message does not. */
export function subjectOf(selection: Selection | null): Selection | null {
  return selection?.kind === 'message' && (selection.over || !isFlying(selection.exchange))
    ? null
    : selection;
}

/** Actions for the selected element, the most useful first. Without a selection, suggested actions. */
export function actsFor(world: World, selection: Selection | null): readonly Act[] {
  switch (selection?.kind) {
    case 'node': {
      const server = serverOf(world, selection.id);
      return server === undefined ? [] : actsOnNode(world, server);
    }
    case 'link':
      return [linkAct(world, selection.from, selection.to)];
    case 'message':
      return actsOnMessage(selection.exchange);
    default:
      return suggestions(world);
  }
}

function actsOnNode(
  world: World,
  { id: node, status, node: { electionTimer } }: Server,
): readonly Act[] {
  const isolate: Act = isCutOff(world, node)
    ? { name: 'heal', command: { do: 'heal-all' } }
    : { name: 'cutOff', command: { do: 'partition', groups: [[node]] } };
  if (status === 'down') return [{ name: 'restart', command: { do: 'restart', node } }, isolate];
  const crash: Act = { name: 'crash', command: { do: 'kill', node } };
  if (status === 'paused') return [{ name: 'thaw', command: { do: 'thaw', node } }, crash, isolate];
  const freeze: Act = { name: 'freeze', command: { do: 'freeze', node } };
  const timeOut: Act = { name: 'timeOut', command: { do: 'time-out', node } };
  // Last, so that no other button moves when the node is elected.
  return [crash, isolate, freeze, ...(electionTimer === null ? [] : [timeOut])];
}

/**
 * Orders the current actions so that each keeps the position it had before. New actions fill the free positions, so no
 * button moves under the user's finger.
 */
export function inPlace(before: readonly Act[], now: readonly Act[]): readonly Act[] {
  const isIn = (acts: readonly Act[], { name, node }: Act) =>
    acts.some((one) => one.name === name && one.node === node);
  const added = now.filter((act) => !isIn(before, act));
  const kept = before.map((old) => now.find((act) => isIn([old], act)) ?? added.shift());
  return [...kept.filter((act) => act !== undefined), ...added];
}

/** True if a node cannot reach any other. */
function isCutOff({ servers, cuts }: World, node: string): boolean {
  const others = servers.filter(({ id }) => id !== node);
  return others.length > 0 && others.every(({ id }) => cuts.includes(linkName(node, id)));
}

function linkAct({ cuts }: World, from: string, to: string): Act {
  const isCut = cuts.includes(linkName(from, to)) || cuts.includes(linkName(to, from));
  return isCut
    ? { name: 'healLink', command: { do: 'heal', from, to, both: true } }
    : { name: 'cut', command: { do: 'cut', from, to, both: true } };
}

const DELAY = 50;

function actsOnMessage({ id: exchange, lost }: Exchange): readonly Act[] {
  const deliver: Act = { name: 'deliver', command: { do: 'deliver', exchange } };
  if (lost !== null) return [deliver];
  return [
    { name: 'drop', command: { do: 'drop', exchange } },
    deliver,
    { name: 'delay', command: { do: 'delay', exchange, by: DELAY } },
    { name: 'duplicate', command: { do: 'duplicate', exchange } },
  ];
}

const PROPOSED = 2;

/**
 * Suggests restarting a node that is down, otherwise crashing the leader, and cutting off a follower. A majority
 * always remains, since otherwise nothing more could happen.
 */
function suggestions(world: World): readonly Act[] {
  const { servers, cuts } = world;
  const up = servers.filter(({ status }) => status === 'up');
  const down = servers.find(({ status }) => status === 'down');
  const leader = leaderOf(world);
  const guide = leader ?? up[0];
  const voters = guide === undefined ? [] : votersOf(guide.node);
  const canSpare = ({ id }: Server) =>
    hasQuorum(
      voters,
      up.map((one) => one.id).filter((one) => one !== id),
      rulesOf(world),
    );
  const follower = up.find(
    (one) => one !== leader && voters.flat().includes(one.id) && canSpare(one),
  );
  const acts: Act[] = [];
  if (down !== undefined) {
    acts.push({ name: 'restart', node: down.id, command: { do: 'restart', node: down.id } });
  }
  if (cuts.length > 0) acts.push({ name: 'heal', command: { do: 'heal-all' } });
  if (leader?.status === 'up' && canSpare(leader)) {
    const { id: node } = leader;
    acts.push({ name: 'crashLeader', node, command: { do: 'kill', node } });
  }
  if (follower !== undefined && cuts.length === 0) {
    const { id: node } = follower;
    acts.push({ name: 'cutOff', node, command: { do: 'partition', groups: [[node]] } });
  }
  return acts.slice(0, PROPOSED);
}
