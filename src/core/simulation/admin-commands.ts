import type { NodeId } from '../raft/node.js';
import { otherVotersOf } from '../raft/quorum.js';
import { firstIndexToSend } from '../raft/send-entries.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from './command.js';
import type { WorldDraft } from './world-draft.js';
import { runOnActiveServer } from './process-commands.js';
import { findLeader, rulesOf, type World } from './world.js';

/** Makes the leader hand over to another node. */
export function transferLeadership(world: World, draft: WorldDraft, to: NodeId): void {
  const leader = findLeader(world)?.id;
  if (!rulesOf(world).transfers()) return draft.refuse('capability-off');
  if (leader === undefined) return draft.refuse('no-leader');
  if (draft.indexOf(to) < 0) return draft.refuse('no-such-node', to);
  if (leader === to) return draft.refuse('leads-already', to);
  runOnActiveServer(draft, leader, (index, { node }) => {
    if (!otherVotersOf(node).includes(to)) return draft.refuse('not-a-voter', to);
    draft.emit({ kind: 'transfer-by-hand', by: draft.by, node: leader, to });
    draft.stepServer(index, { kind: 'transfer', to });
  });
}

/** Makes a leader send only some of its entries. */
export function sendPartialAppendEntries(
  draft: WorldDraft,
  { from, to, upTo }: Extract<SimulationCommand, { do: 'send' }>,
): void {
  runOnActiveServer(draft, from, (index, { node }) => {
    const first = firstIndexToSend(node, to, upTo);
    if (first === null) return draft.refuse('cannot-send', from);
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
  if (!rulesOf(world).compacts()) return draft.refuse('capability-off');
  runOnActiveServer(draft, command.node, (position, { id, node: { log, lastApplied } }) => {
    const { index = lastApplied } = command;
    if (index > lastApplied) return draft.refuse('not-applied', id);
    if (!log.has(index)) return draft.refuse('nothing-to-compact', id);
    draft.emit({ kind: 'compact-by-hand', by: draft.by, node: id, index });
    draft.stepServer(position, { kind: 'compact', index });
  });
}

/** Asks a node to change the members. */
export function requestMembershipChange(
  world: World,
  draft: WorldDraft,
  command: Extract<SimulationCommand, { do: 'reconfigure' }>,
): void {
  const { voters, learners = [], catchUp = true, to = CURRENT_LEADER_ALIAS } = command;
  const rules = rulesOf(world);
  const id = to === CURRENT_LEADER_ALIAS ? findLeader(world)?.id : to;
  const unknown = [...voters, ...learners].find((member) => draft.indexOf(member) < 0);
  if (rules.changesVoters() === null && !rules.hasLearners()) return draft.refuse('capability-off');
  if (unknown !== undefined) return draft.refuse('no-such-node', unknown);
  if (id === undefined) return draft.refuse('no-leader');
  runOnActiveServer(draft, id, (index) => {
    draft.emit({ kind: 'reconfigure-by-hand', by: draft.by, node: id, voters, learners });
    draft.stepServer(index, { kind: 'reconfigure', members: { voters, learners }, catchUp });
  });
}
