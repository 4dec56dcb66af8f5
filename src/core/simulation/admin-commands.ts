import type { NodeId } from '../raft/node.js';
import { otherVotersOf } from '../raft/quorum.js';
import { firstIndexToSend } from '../raft/send-entries.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from './command.js';
import type { WorldDraft } from './world-draft.js';
import { runOnActiveServer } from './process-commands.js';
import { refuseCommand } from './refuse-command.js';
import { findLeader, rulesOf, type World } from './world.js';

/** Makes the leader hand over to another node. */
export function transferLeadership(world: World, draft: WorldDraft, to: NodeId): void {
  const leader = findLeader(world)?.id;
  if (!rulesOf(world).transfers()) refuseCommand(draft, 'capability-off');
  else if (leader === undefined) refuseCommand(draft, 'no-leader');
  else if (draft.indexOf(to) < 0) refuseCommand(draft, 'no-such-node', to);
  else if (leader === to) refuseCommand(draft, 'leads-already', to);
  else
    runOnActiveServer(draft, leader, (index, { node }) => {
      if (!otherVotersOf(node).includes(to)) return void refuseCommand(draft, 'not-a-voter', to);
      draft.emit({ kind: 'transfer-by-hand', by: draft.by, node: leader, to });
      draft.stepServer(index, { kind: 'transfer', to });
    });
}

/** Makes a leader send only some of its entries. */
export function sendSomeEntries(
  draft: WorldDraft,
  { from, to, upTo }: Extract<SimulationCommand, { do: 'send' }>,
): void {
  runOnActiveServer(draft, from, (index, { node }) => {
    const first = firstIndexToSend(node, to, upTo);
    if (first === null) return void refuseCommand(draft, 'cannot-send', from);
    draft.emit({ kind: 'sent-by-hand', by: draft.by, node: from, to, first, upTo });
    draft.stepServer(index, { kind: 'send', to, upTo });
  });
}

/** Makes a node take a snapshot. */
export function compactNodeLog(
  world: World,
  draft: WorldDraft,
  command: Extract<SimulationCommand, { do: 'compact' }>,
): void {
  if (!rulesOf(world).compacts()) return void refuseCommand(draft, 'capability-off');
  runOnActiveServer(draft, command.node, (position, { id, node: { log, lastApplied } }) => {
    const { index = lastApplied } = command;
    if (index > lastApplied) return void refuseCommand(draft, 'not-applied', id);
    if (!log.has(index)) return void refuseCommand(draft, 'nothing-to-compact', id);
    draft.emit({ kind: 'compact-by-hand', by: draft.by, node: id, index });
    draft.stepServer(position, { kind: 'compact', index });
  });
}

/** Asks a node to change the members. */
export function requestMembershipChange(
  world: World,
  draft: WorldDraft,
  {
    voters,
    learners = [],
    catchUp = true,
    to = CURRENT_LEADER_ALIAS,
  }: Extract<SimulationCommand, { do: 'reconfigure' }>,
): void {
  const rules = rulesOf(world);
  const id = to === CURRENT_LEADER_ALIAS ? findLeader(world)?.id : to;
  const unknown = [...voters, ...learners].find((member) => draft.indexOf(member) < 0);
  if (rules.changesVoters() === null && !rules.hasLearners())
    refuseCommand(draft, 'capability-off');
  else if (unknown !== undefined) refuseCommand(draft, 'no-such-node', unknown);
  else if (id === undefined) refuseCommand(draft, 'no-leader');
  else
    runOnActiveServer(draft, id, (index) => {
      draft.emit({ kind: 'reconfigure-by-hand', by: draft.by, node: id, voters, learners });
      draft.stepServer(index, { kind: 'reconfigure', members: { voters, learners }, catchUp });
    });
}
