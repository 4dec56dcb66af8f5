/* Recognizes a cluster that replaces one leader after another, although nobody acts. */
import type { Moment, TimedFact } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { latencyOf, type World } from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { findLastFact, isAction, recentFacts } from '../explain/recent-facts.js';
import { electionFactsAfter, FORECAST_WINS, forecastMsOf } from './election-forecast.js';
import { findHeartbeatObstacle, isChallenge, type HeartbeatObstacle } from './timeout-cause.js';

export interface LeaderCycle {
  readonly kind: 'leader-cycle';
  /** The servers whose timeouts keep deposing the leader. */
  readonly nodes: readonly NodeId[];
  /** True if they are two servers, and each times out only while the other leads. */
  readonly isMutual: boolean;
  /** One example of each kind of obstacle. */
  readonly causes: readonly CycleCause[];
}

export interface CycleCause {
  readonly kind: HeartbeatObstacle;
  readonly node: NodeId;
  readonly leader: NodeId;
  /** The longest time in ms that a message takes from the leader to the server. */
  readonly ms: number;
  /** True if the same obstacle lies in the other direction too. */
  readonly isBothWays: boolean;
  readonly settings: World['settings'];
}

/** `node` times out under `leader` in the event `from`, and some server wins the resulting election in the event `to`. */
interface Deposal {
  readonly node: NodeId;
  readonly leader: NodeId;
  readonly from: number;
  readonly to: number;
  /** True if the leader had lasted so long that earlier deposals belong to another story. */
  readonly followsCalm: boolean;
}

/**
 * Returns the cycle that is under way. It begins with the timeout that deposes the first leader elected since the last
 * action, provided that the next leader will be deposed too. It ends with the win of a leader that stays.
 */
export function findLeaderCycle(moment: Moment): LeaderCycle | null {
  const { world } = moment;
  const deposals = listDeposals(moment);
  while (deposals.length > 0) {
    const sample = takeWhileAlike(deposals.slice(0, FORECAST_WINS - 1), () => true);
    const nodes = [...new Set(sample.map(({ node }) => node))].toSorted();
    const cycle = takeWhileAlike(deposals, ({ node }) => nodes.includes(node));
    const [first, last] = [cycle[0]!, cycle.at(-1)!];
    if (cycle.length > 1 && first.from <= world.events && world.events < last.to)
      return describeCycle(moment, nodes, sample);
    deposals.splice(0, cycle.length);
  }
  return null;
}

function takeWhileAlike(
  deposals: readonly Deposal[],
  isAlike: (deposal: Deposal) => boolean,
): readonly Deposal[] {
  const end = deposals.findIndex((one, i) => i > 0 && (one.followsCalm || !isAlike(one)));
  return end < 0 ? deposals : deposals.slice(0, end);
}

/** Lists the past and coming deposals of the leaders that were elected since the last action. */
function listDeposals(moment: Moment): Deposal[] {
  const { world } = moment;
  const action = findLastFact(moment, (_, timed) => isAction(timed));
  const past = [...recentFacts(moment, action?.event)].toReversed();
  const [firstWin, lastWin] = [past.findIndex(isWin), past.findLastIndex(isWin)];
  const isChallenged = past.slice(firstWin).some(({ fact }) => isChallenge(world, fact));
  if (firstWin < 0 || !isChallenged) return [];
  const deposals: Deposal[] = [];
  let [win, challenge]: (TimedFact | undefined)[] = [];
  for (const timed of [
    ...past.slice(firstWin, lastWin + 1),
    ...electionFactsAfter(moment, past[lastWin]!),
  ]) {
    const { fact, event, at } = timed;
    const leader = win?.fact.kind === 'became-leader' ? win.fact : null;
    if (isChallenge(world, fact) && fact.term > (leader?.term ?? 0)) challenge ??= timed;
    if (fact.kind !== 'became-leader' || fact.term < (leader?.term ?? 0)) continue;
    if (leader !== null && challenge?.fact.kind === 'election-started')
      deposals.push({
        node: challenge.fact.node,
        leader: leader.node,
        from: challenge.event,
        to: event,
        followsCalm: at - win!.at > forecastMsOf(world),
      });
    [win, challenge] = [timed, undefined];
  }
  return deposals;
}

const isWin = ({ fact }: TimedFact): boolean => fact.kind === 'became-leader';

function describeCycle(
  moment: Moment,
  nodes: readonly NodeId[],
  deposals: readonly Deposal[],
): LeaderCycle {
  const causes = deposals
    .flatMap((deposal) => causeOf(moment.world, deposal) ?? [])
    .filter(({ kind }) => kind === 'cut-link' || followsCorrectRules(moment));
  return {
    kind: 'leader-cycle',
    nodes,
    isMutual:
      nodes.length === 2 &&
      deposals.every(({ node, leader }) => leader !== node && nodes.includes(leader)),
    causes: causes.filter(({ kind }, i) => causes.findIndex((one) => one.kind === kind) === i),
  };
}

function causeOf(world: World, { node, leader }: Deposal): CycleCause | null {
  const kind = node === leader ? null : findHeartbeatObstacle(world, node, leader);
  const ms = latencyOf(world, leader, node)[1];
  const isBothWays =
    kind === findHeartbeatObstacle(world, leader, node) && ms === latencyOf(world, node, leader)[1];
  return kind && { kind, node, leader, ms, isBothWays, settings: world.settings };
}
