import { numberedSince } from '../../../core/history/clients.js';
import type { Moment } from '../../../core/history/moment.js';
import type { OperationWords } from '../../../i18n/en/operations.js';
import type { NodeId } from '../../../core/raft/node.js';
import { otherVotersOf } from '../../../core/raft/quorum.js';
import type { Command } from '../../../core/simulation/command.js';
import { leaderOf, rulesOf, serverOf } from '../../../core/simulation/world.js';

export interface Operation {
  readonly name: string;
  readonly command: Command;
}

/** The retry button is offered for requests of at most this age. */
const RETRIED = 10_000;

/** The actions that capabilities allow on a node now, or on the leader (null). */
export function operationsOn(
  moment: Moment,
  id: NodeId | null,
  words: OperationWords,
): readonly Operation[] {
  const { world } = moment;
  const rules = rulesOf(world);
  const leader = leaderOf(world);
  const server = id === null ? leader : serverOf(world, id);
  if (server?.status !== 'up') return [];
  const found: Operation[] = [];
  const last = rules.hasSessions() && numberedSince(moment, world.time - RETRIED).at(-1);
  if (last) {
    found.push({
      name: words.retry(last.client, last.sequence),
      command: { do: 'request', to: server.id, ...last },
    });
  }
  if (rules.transfers() && leader?.status === 'up' && !leader.node.leadership?.beyond?.transfer) {
    const to = otherVotersOf(leader.node).find((one) =>
      server === leader ? serverOf(world, one)?.status === 'up' : one === id,
    );
    if (to !== undefined) found.push({ name: words.handOver(to), command: { do: 'transfer', to } });
  }
  if (rules.compacts() && server.node.log.has(server.node.lastApplied)) {
    found.push({ name: words.snapshot(server.id), command: { do: 'compact', node: server.id } });
  }
  return found;
}
