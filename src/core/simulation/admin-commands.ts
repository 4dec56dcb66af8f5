import type { NodeId } from '../raft/node.js';
import { otherVotersOf } from '../raft/quorum.js';
import { LEADER, type Command } from './command.js';
import type { Draft } from './world-draft.js';
import { atWork } from './processes.js';
import { refuse } from './refusal.js';
import { leaderOf, rulesOf, type World } from './world.js';

/** Makes the leader hand over to another node. */
export function transfer(world: World, draft: Draft, to: NodeId): void {
  const leader = leaderOf(world)?.id;
  if (!rulesOf(world).transfers()) refuse(draft, 'capability-off');
  else if (leader === undefined) refuse(draft, 'no-leader');
  else if (draft.indexOf(to) < 0) refuse(draft, 'no-such-node', to);
  else if (leader === to) refuse(draft, 'leads-already', to);
  else
    atWork(draft, leader, (index, { node }) => {
      if (!otherVotersOf(node).includes(to)) return void refuse(draft, 'not-a-voter', to);
      draft.tell({ kind: 'transfer-by-hand', by: draft.by, node: leader, to });
      draft.serve(index, { kind: 'transfer', to });
    });
}

/** Makes a node take a snapshot. */
export function compact(
  world: World,
  draft: Draft,
  command: Extract<Command, { do: 'compact' }>,
): void {
  if (!rulesOf(world).compacts()) return void refuse(draft, 'capability-off');
  atWork(draft, command.node, (position, { id, node: { log, lastApplied } }) => {
    const { index = lastApplied } = command;
    if (index > lastApplied) return void refuse(draft, 'not-applied', id);
    if (!log.has(index)) return void refuse(draft, 'nothing-to-compact', id);
    draft.tell({ kind: 'compact-by-hand', by: draft.by, node: id, index });
    draft.serve(position, { kind: 'compact', index });
  });
}

/** Asks a node to change the members. */
export function reconfigure(
  world: World,
  draft: Draft,
  { voters, learners = [], catchUp = true, to = LEADER }: Extract<Command, { do: 'reconfigure' }>,
): void {
  const rules = rulesOf(world);
  const id = to === LEADER ? leaderOf(world)?.id : to;
  const unknown = [...voters, ...learners].find((one) => draft.indexOf(one) < 0);
  if (rules.changesVoters() === null && !rules.hasLearners()) refuse(draft, 'capability-off');
  else if (unknown !== undefined) refuse(draft, 'no-such-node', unknown);
  else if (id === undefined) refuse(draft, 'no-leader');
  else
    atWork(draft, id, (index) => {
      draft.tell({ kind: 'reconfigure-by-hand', by: draft.by, node: id, voters, learners });
      draft.serve(index, { kind: 'reconfigure', members: { voters, learners }, catchUp });
    });
}
