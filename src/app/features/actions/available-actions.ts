import {
  findLeader,
  linkName,
  rulesOf,
  findServer,
  type World,
} from '../../../core/simulation/world.js';
import { hasQuorum, voterSetsOf } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { DiagramSelection } from '../../store/app-state.js';

/** An action whose button need not name its target, because the target is selected. */
type ActionName =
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
export type AvailableAction = { readonly command: SimulationCommand } & (
  | { readonly name: ActionName; readonly node?: never }
  | { readonly name: 'restart' | 'crashLeader' | 'cutOff'; readonly node: string }
);

/** The selected element, if it allows actions. A finished message does not. */
export function actionableSelection(selection: DiagramSelection | null): DiagramSelection | null {
  return selection?.kind === 'message' && (selection.hasEnded || !isInFlight(selection.exchange))
    ? null
    : selection;
}

/** Actions for the selected element, the most useful first. Without a selection, suggested actions. */
export function availableActions(
  world: World,
  selection: DiagramSelection | null,
): readonly AvailableAction[] {
  switch (selection?.kind) {
    case 'node': {
      const server = findServer(world, selection.id);
      return server === undefined ? [] : nodeActions(world, server);
    }
    case 'link':
      return [linkAction(world, selection.from, selection.to)];
    case 'message':
      return messageActions(selection.exchange);
    default:
      return suggestedActions(world);
  }
}

function nodeActions(
  world: World,
  { id: node, status, node: { electionTimer } }: Server,
): readonly AvailableAction[] {
  const isolate: AvailableAction = isCutOff(world, node)
    ? { name: 'heal', command: { do: 'heal-all' } }
    : { name: 'cutOff', command: { do: 'partition', groups: [[node]] } };
  if (status === 'down') return [{ name: 'restart', command: { do: 'restart', node } }, isolate];
  const crash: AvailableAction = { name: 'crash', command: { do: 'kill', node } };
  if (status === 'paused') return [{ name: 'thaw', command: { do: 'thaw', node } }, crash, isolate];
  const freeze: AvailableAction = { name: 'freeze', command: { do: 'freeze', node } };
  const timeOut: AvailableAction = { name: 'timeOut', command: { do: 'time-out', node } };
  // Last, so that no other button moves when the node is elected.
  return [crash, isolate, freeze, ...(electionTimer === null ? [] : [timeOut])];
}

/**
 * Orders the current actions so that each keeps the position it had before. New actions fill the free positions, so no
 * button moves under the user's finger.
 */
export function keepActionOrder(
  previous: readonly AvailableAction[],
  current: readonly AvailableAction[],
): readonly AvailableAction[] {
  const contains = (actions: readonly AvailableAction[], { name, node }: AvailableAction) =>
    actions.some((one) => one.name === name && one.node === node);
  const added = current.filter((action) => !contains(previous, action));
  const kept = previous.map(
    (old) => current.find((action) => contains([old], action)) ?? added.shift(),
  );
  return [...kept.filter((action) => action !== undefined), ...added];
}

/** True if a node cannot reach any other. */
function isCutOff({ servers, cuts }: World, node: string): boolean {
  const others = servers.filter(({ id }) => id !== node);
  return others.length > 0 && others.every(({ id }) => cuts.includes(linkName(node, id)));
}

function linkAction({ cuts }: World, from: string, to: string): AvailableAction {
  const isCut = cuts.includes(linkName(from, to)) || cuts.includes(linkName(to, from));
  return isCut
    ? { name: 'healLink', command: { do: 'heal', from, to, both: true } }
    : { name: 'cut', command: { do: 'cut', from, to, both: true } };
}

const MESSAGE_DELAY_MS = 50;

function messageActions({ id: exchange, lost }: Exchange): readonly AvailableAction[] {
  const deliver: AvailableAction = { name: 'deliver', command: { do: 'deliver', exchange } };
  if (lost !== null) return [deliver];
  return [
    { name: 'drop', command: { do: 'drop', exchange } },
    deliver,
    { name: 'delay', command: { do: 'delay', exchange, by: MESSAGE_DELAY_MS } },
    { name: 'duplicate', command: { do: 'duplicate', exchange } },
  ];
}

const MAX_SUGGESTIONS = 2;

/**
 * Suggests restarting a node that is down, otherwise crashing the leader, and cutting off a follower. A majority
 * always remains, since otherwise nothing more could happen.
 */
function suggestedActions(world: World): readonly AvailableAction[] {
  const { servers, cuts } = world;
  const up = servers.filter(({ status }) => status === 'up');
  const down = servers.find(({ status }) => status === 'down');
  const leader = findLeader(world);
  const referenceServer = leader ?? up[0];
  const voters = referenceServer === undefined ? [] : voterSetsOf(referenceServer.node);
  const hasQuorumWithout = ({ id }: Server) =>
    hasQuorum(
      voters,
      up.map((one) => one.id).filter((one) => one !== id),
      rulesOf(world),
    );
  const follower = up.find(
    (one) => one !== leader && voters.flat().includes(one.id) && hasQuorumWithout(one),
  );
  const actions: AvailableAction[] = [];
  if (down !== undefined) {
    actions.push({ name: 'restart', node: down.id, command: { do: 'restart', node: down.id } });
  }
  if (cuts.length > 0) actions.push({ name: 'heal', command: { do: 'heal-all' } });
  if (leader?.status === 'up' && hasQuorumWithout(leader)) {
    const { id: node } = leader;
    actions.push({ name: 'crashLeader', node, command: { do: 'kill', node } });
  }
  if (follower !== undefined && cuts.length === 0) {
    const { id: node } = follower;
    actions.push({ name: 'cutOff', node, command: { do: 'partition', groups: [[node]] } });
  }
  return actions.slice(0, MAX_SUGGESTIONS);
}
