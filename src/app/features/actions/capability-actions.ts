import { sessionRequestsSince } from '../../../core/history/client-calls.js';
import type { Moment } from '../../../core/history/moment.js';
import type { CapabilityLabelWords } from '../../../i18n/en/capability-labels.js';
import type { NodeId } from '../../../core/raft/node.js';
import { otherVotersOf } from '../../../core/raft/quorum.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { findLeader, rulesOf, findServer } from '../../../core/simulation/world.js';

export interface CapabilityAction {
  readonly label: string;
  readonly command: SimulationCommand;
}

/** The retry button is offered for requests of at most this age. */
const RETRY_WINDOW_MS = 10_000;

/** The actions that capabilities allow on a node now, or on the leader (null). */
export function availableCapabilityActions(
  moment: Moment,
  id: NodeId | null,
  words: CapabilityLabelWords,
): readonly CapabilityAction[] {
  const { world } = moment;
  const rules = rulesOf(world);
  const leader = findLeader(world);
  const server = id === null ? leader : findServer(world, id);
  if (server?.status !== 'up') return [];
  const actions: CapabilityAction[] = [];
  const lastRequest =
    rules.hasSessions() && sessionRequestsSince(moment, world.time - RETRY_WINDOW_MS).at(-1);
  if (lastRequest) {
    actions.push({
      label: words.retry(lastRequest.client, lastRequest.sequence),
      command: { do: 'request', to: server.id, ...lastRequest },
    });
  }
  if (rules.transfers() && leader?.status === 'up' && !leader.node.leadership?.beyond?.transfer) {
    const to = otherVotersOf(leader.node).find((one) =>
      server === leader ? findServer(world, one)?.status === 'up' : one === id,
    );
    if (to !== undefined)
      actions.push({ label: words.handOver(to), command: { do: 'transfer', to } });
  }
  if (rules.compacts() && server.node.log.has(server.node.lastApplied)) {
    actions.push({ label: words.snapshot(server.id), command: { do: 'compact', node: server.id } });
  }
  return actions;
}
