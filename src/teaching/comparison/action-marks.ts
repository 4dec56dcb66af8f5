import {
  refusalOf,
  type CommandInRun,
  type RepeatedCommand,
} from '../../core/history/repeat-branch.js';
import type { NodeId } from '../../core/raft/node.js';
import { roleOrStatusOf, type RoleOrStatus } from '../../core/server/raft-server.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import type { CommandRefusalReason } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { targetsOf } from '../trials/server-mapping.js';

/** How an action differs from what the user did. */
export type ActionNote =
  | { readonly kind: 'left-out' }
  | { readonly kind: 'impossible'; readonly reason: CommandRefusalReason }
  | { readonly kind: 'other-role'; readonly node: NodeId; readonly role: RoleOrStatus };

/** An action in the chart of one run. `at` is on the comparison's clock, in ms. */
export interface ActionMark {
  readonly at: number;
  readonly command: SimulationCommand;
  readonly note: ActionNote | null;
}

/** Lists the marks of one of the two runs, whose times are `offset` ms later than the comparison's. */
export const listActionMarks = (
  commands: readonly RepeatedCommand[],
  side: 'original' | 'repetition',
  offset: number,
): readonly ActionMark[] =>
  commands.map((repeated) => ({
    at: repeated[side].at - offset,
    command: repeated.command,
    note: findOmission(repeated[side]) ?? findOtherRole(repeated, repeated[side]),
  }));

/** Returns the note of an action that was not carried out. */
export function findOmission(shown: CommandInRun): ActionNote | null {
  if (shown.after === null) return { kind: 'left-out' };
  const reason = refusalOf(shown);
  return reason === null ? null : { kind: 'impossible', reason };
}

function findOtherRole(
  { command, original }: RepeatedCommand,
  shown: CommandInRun,
): ActionNote | null {
  const changed = targetsOf(command).flatMap((node) => {
    const [was, role] = [roleBefore(original, node), roleBefore(shown, node)];
    return role === undefined || role === was ? [] : { node, role, was };
  });
  const told = changed.find(({ role, was }) => role === 'leader' || was === 'leader') ?? changed[0];
  return told === undefined ? null : { kind: 'other-role', node: told.node, role: told.role };
}

function roleBefore({ before }: CommandInRun, node: NodeId): RoleOrStatus | undefined {
  const server = findServer(before.world, node);
  return server && roleOrStatusOf(server);
}
