import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { findServer } from '../../simulation/world.js';
import type { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import { isMajorityOutOfReach, missingMajorityOf } from '../majority-outlook.js';
import { keyReadBy, readResultOf } from '../read-results.js';
import type { TimedFact } from '../timed-fact.js';
import { findCallWith } from './client-calls.js';
import { startOfRequest, type EventContext } from './event-context.js';
import type { ServedRead, StuckRead, RunOutcome } from './outcome-types.js';
import { itemsSince } from './latest-items.js';

type Decision = Pick<ServedRead, 'node' | 'by'> & { readonly command: string };

/** Lists the reads that an event serves, or leaves stuck. While a read is open, it is only a client's call. */
export function listReadOutcomes(
  known: PersistentList<RunOutcome>,
  context: EventContext,
  now: EventTime,
): readonly (ServedRead | StuckRead)[] {
  const { facts } = context.world.event;
  const startOf = (command: string, fact: Fact): TimedFact =>
    startOfRequest(findCallWith(context.calls, command, now), fact, now);
  const served: ServedRead[] = [];
  const stuck: StuckRead[] = [];
  for (const fact of facts) {
    for (const { command, node, by } of listDecisions(fact, context)) {
      const key = keyReadBy(command);
      if (key !== null)
        served.push({
          kind: 'served-read',
          ...now,
          start: startOf(command, fact),
          node,
          key,
          by,
          result: null,
        });
    }
    const obstacle = isTaking(fact) && findObstacle(fact, context);
    if (obstacle)
      stuck.push({ kind: 'stuck-read', ...now, start: startOf(fact.command, fact), ...obstacle });
  }
  for (const fact of facts) {
    const result = readResultOf(fact);
    if (result === null || fact.kind !== 'client-answered') continue;
    const awaitsResult = (one: RunOutcome): one is ServedRead =>
      one.kind === 'served-read' && one.key === result.key && one.result === null;
    const i = served.findIndex(awaitsResult);
    if (i >= 0) {
      served[i] = { ...served[i]!, result };
      continue;
    }
    // The decision was made in an earlier event, or by a real server that does not report it.
    const start = startOf(fact.command, fact);
    const { node = fact.node, by = null } = itemsSince(known, start.event).find(awaitsResult) ?? {};
    served.push({ kind: 'served-read', ...now, start, node, key: result.key, by, result });
  }
  // A bug can make a leader answer without its majority.
  return served.length > 0 ? served : stuck;
}

/** Lists the commands that a fact allows a server to answer. */
function listDecisions(fact: Fact, context: EventContext): readonly Decision[] {
  switch (fact.kind) {
    case 'read-locally':
    case 'read-confirmed':
    case 'read-by-lease':
      return [{ ...fact, by: 'despite' in fact ? null : fact.kind }];
    case 'committed':
      return listOwnCommands(fact, context).map((command) => ({
        node: fact.node,
        command,
        by: fact.kind,
      }));
    default:
      return [];
  }
}

/** Lists the commands of a commit that are from the leader's own term. No client waits for the others at this server. */
function listOwnCommands(
  { node: leader, from, to }: FactOfKind<'committed'>,
  { before, world }: EventContext,
): readonly string[] {
  const node = findServer(world, leader)?.node;
  const commands: string[] = [];
  for (let index = from + 1; index <= to; index++) {
    // The leader may have taken a snapshot in the same event.
    const log = node?.log.has(index) ? node.log : findServer(before, leader)?.node.log;
    const entry = log?.has(index) ? log.at(index) : undefined;
    if (entry && entry.term === node?.currentTerm) commands.push(entry.command);
  }
  return commands;
}

type Taking = FactOfKind<'entry-stored' | 'read-taken' | 'read-waits'>;

const isTaking = (fact: Fact): fact is Taking =>
  fact.kind === 'entry-stored' || fact.kind === 'read-taken' || fact.kind === 'read-waits';

function findObstacle(
  fact: Taking,
  { world }: EventContext,
): Pick<StuckRead, 'leader' | 'term' | 'key' | 'reason'> | null {
  const [key, node] = [keyReadBy(fact.command), findServer(world, fact.node)?.node];
  if (key === null || node?.leadership == null) return null;
  const goal = fact.kind === 'entry-stored' ? fact : node.leadership.beyond?.reads.at(-1);
  return isMajorityOutOfReach(world, node.id, goal)
    ? { leader: node.id, term: node.currentTerm, key, reason: missingMajorityOf(world, node) }
    : null;
}
