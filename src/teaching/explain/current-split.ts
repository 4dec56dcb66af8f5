import type { Moment } from '../../core/history/moment.js';
import type { SplitElection } from '../../core/history/record/outcome-types.js';
import { findSplitOfTerm } from '../../core/history/record/term-outcomes.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { failureStands } from '../../core/history/record/standing-failures.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { findTermVotes } from '../../core/history/vote-history.js';
import { followsCorrectRules } from './entry-status.js';

export interface CurrentSplit extends SplitElection {
  /** True if the next timeouts are random, and are likely to produce a winner. */
  readonly canTimeoutsEndIt: boolean;
}

/** Below this fraction of lost messages, repeated failures are more likely to be bad luck. */
export const MIN_HARMFUL_LOSS = 0.2;

/**
 * Returns the split vote that the cluster is waiting out. It lasts until a server that can reach a majority starts
 * another election, or until one of its candidates can win after all.
 */
export function findCurrentSplit(moment: Moment): CurrentSplit | null {
  const { world } = moment;
  if (world.servers.every(({ node }) => node.candidacy === null)) return null;
  const connected = world.servers.filter(({ id }) => isConnectedToMajority(world, id));
  const term = Math.max(...connected.map(({ node }) => node.candidacy?.term ?? node.currentTerm));
  const campaigning = connected.filter(({ node }) => node.candidacy?.term === term);
  const split = campaigning.length === 0 ? null : findSplitOfTerm(moment, term);
  if (split === null || split.event > world.events) return null;
  return failureStands(split, findTermVotes(moment.votes, term), world)
    ? { ...split, canTimeoutsEndIt: canTimeoutsEndSplit(moment) }
    : null;
}

function canTimeoutsEndSplit(moment: Moment): boolean {
  const { settings, oddities } = moment.world;
  const [min, max] = settings.electionTimeout;
  const links = [settings, ...Object.values(oddities.links)];
  const delay = Math.max(...links.map(({ latency }) => latency?.[1] ?? 0));
  const clockRate = Math.max(1, ...Object.values(oddities.clocks));
  const latestStart = moment.record.elections.last()?.event ?? 0;
  const areTimersSet = itemsSince(moment.record.actions, latestStart).some(
    ({ fact }) => fact.kind === 'timer-set' || fact.kind === 'timers-spread',
  );
  return (
    !moment.isObserved &&
    followsCorrectRules(moment) &&
    !areTimersSet &&
    max - min > delay * clockRate &&
    min >= 2 * delay * clockRate &&
    links.every(({ loss }) => (loss ?? 0) < MIN_HARMFUL_LOSS)
  );
}
