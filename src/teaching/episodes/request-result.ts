import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { newestVoterSet } from '../../core/raft/configuration.js';
import { configurationOf, type Entry, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import type {
  CommittedWrites,
  ServedRead,
  StuckRead,
  StuckWrites,
} from '../../core/history/record/outcome-types.js';
import { outcomesSince } from '../../core/history/record/run-record.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import { findLastFact } from '../explain/recent-facts.js';
import { isReplicating } from '../explain/leader-log.js';

interface Reconfiguration {
  readonly kind: 'reconfigured';
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly majority: number;
}

/** The result of a write, a read or a change of members. */
export type RequestResult =
  | CommittedWrites
  | StuckWrites
  | ServedRead
  | StuckRead
  | Reconfiguration;

/** Returns the event after which an action's results come. Only a request can have its result in its own event. */
export const eventBeforeResultsOf = (action: TimedFact | null): number =>
  (action?.event ?? 0) - (action?.fact.kind === 'client-asked' ? 1 : 0);

export const isStuck = (result: RequestResult | null): boolean =>
  result?.kind === 'stuck-write' || result?.kind === 'stuck-read';

/**
 * Returns the result of the latest request, or null if something else has happened since. Also returns null while
 * automatic requests or random faults are on.
 */
export function findRequestResult(moment: Moment): RequestResult | null {
  const { world, record } = moment;
  if (world.stream !== null || world.weather !== null) return null;
  const since = eventBeforeResultsOf(record.actions.last() ?? null);
  return findReconfiguration(moment) ?? findLatestAnswer(moment, since);
}

/** False if the read's leader has lost its place, or has stored another request behind it. */
const isLatestRead = ({ by }: ServedRead, leader: RaftNode | null): boolean =>
  by === 'read-locally' || (leader !== null && !(by === 'committed' && isReplicating(leader)));

function findLatestAnswer(moment: Moment, since: number): RequestResult | null {
  const leaderOf = (id: NodeId): RaftNode | null => {
    const node = findServer(moment.world, id)?.node;
    return node?.leadership == null ? null : node;
  };
  for (const outcome of outcomesSince(moment.record, since))
    switch (outcome.kind) {
      case 'won-election':
        return null;
      case 'served-read':
        return isLatestRead(outcome, leaderOf(outcome.node)) ? outcome : null;
      case 'stuck-read':
        return leaderOf(outcome.leader)?.currentTerm === outcome.term ? outcome : null;
      case 'committed-write':
      case 'stuck-write': {
        const { index, term } = outcome.writes.at(-1)!;
        const leader = leaderOf(outcome.leader);
        return leader?.currentTerm === term && leader.log.length === index ? outcome : null;
      }
      default:
        continue;
    }
  return null;
}

interface LatestCommit {
  readonly event: number;
  readonly leader: RaftNode;
  /** The commitIndex before. */
  readonly from: number;
  readonly entry: Entry;
}

/**
 * Returns the latest commit and its leader, if that leader has committed its whole log and nothing has happened to the
 * cluster since. The record has no item for a no-op or a configuration, because no client waits for them.
 */
function findLatestCommit(moment: Moment): LatestCommit | null {
  const { fact, event = 0 } =
    findLastFact(moment, (one) => factTrait(one, 'episode') !== null) ?? {};
  if (fact?.kind !== 'committed') return null;
  const leader = findServer(moment.world, fact.node)?.node;
  if (leader?.leadership == null || leader.log.length !== fact.to) return null;
  // The entry may be in a snapshot by now.
  const { committed } = moment.safety;
  const entry = leader.log.has(fact.to)
    ? leader.log.at(fact.to)
    : committed.slice(fact.to, fact.to)[0]?.entry;
  return entry?.term === leader.currentTerm ? { event, leader, from: fact.from, entry } : null;
}

/** Returns the commit of the leader's no-op, if that is the last thing that happened to the cluster. */
export function findNoOpCommit(moment: Moment): LatestCommit | null {
  const { world } = moment;
  const commit = world.stream === null ? findLatestCommit(moment) : null;
  return commit?.entry.command === '' && commit.leader.id === findLeader(world)?.id ? commit : null;
}

function findReconfiguration(moment: Moment): Reconfiguration | null {
  const commit = findLatestCommit(moment);
  if (commit === null || commit.entry.command === '') return null;
  const { leader, from, entry } = commit;
  const configuredAt = leader.log.configured?.index ?? 0;
  const hasChanged =
    entry.configuration !== undefined || (configuredAt > from && leader.log.has(configuredAt));
  const configuration = configurationOf(leader);
  // A joint configuration is only half of a change, and a leader that is handing over leaves the rest to its successor.
  const isFinished =
    configuration.voters.length === 1 && leader.leadership?.beyond?.catchUp === undefined;
  if (!hasChanged || !isFinished) return null;
  const voters = newestVoterSet(configuration);
  const majority = FIGURE_2_RULES.majority(voters.length);
  return {
    kind: 'reconfigured',
    leader: leader.id,
    voters,
    majority,
    learners: configuration.learners,
  };
}
