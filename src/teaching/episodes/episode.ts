import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { classifySituation } from '../explain/situations/classify-cluster-situation.js';
import { areCommitsSafe, isEntryCommitted } from '../explain/entry-status.js';
import {
  isCausedByNonMembers,
  type ClusterSituation,
} from '../explain/situations/situation-types.js';
import { findClientDisagreement, type ClientDisagreement } from './client-disagreement.js';
import {
  findElectionCause,
  findSettingsCause,
  type ElectionCause,
  type SettingsCause,
} from './election-cause.js';
import { findLatestAction, type LatestAction } from './latest-action.js';
import { findLostElection, type LostElection } from './lost-election.js';
import { canAnyServerLead, findOpening, type Opening } from './opening.js';
import { findOutcome, type Outcome } from './outcome.js';
import { findLastFact, isAction, recentFacts } from './recent-facts.js';
import { findNoOpCommitter, findRequestOutcome, type RequestOutcome } from './request-outcome.js';
import { findSideEffects, type SideEffect } from './side-effects.js';

/** The state of the latest episode, such as a write or an election. */
export type Episode = { readonly phase: 'open'; readonly opening: Opening } | ClosedEpisode;

export type ClosedEpisode =
  | { readonly phase: 'decided'; readonly outcome: Outcome | RequestOutcome | LostElection }
  /** Nothing has happened yet, or nothing can progress. */
  | {
      readonly phase: 'waiting';
      readonly situation: ClusterSituation;
      readonly canAnyLead: boolean;
    };

/** Everything that the headline of a playing run is made from. */
export interface EpisodeReport {
  readonly episode: Episode;
  readonly action: LatestAction | null;
  /** The latest one that the episode does not state itself, after the commit that caused it, if any. */
  readonly sideEffects: readonly SideEffect[];
  /** The leader whose no-op has ended the episode. */
  readonly noOpCommitter: NodeId | null;
  readonly settingsCause: SettingsCause | null;
  readonly electionCause: ElectionCause | null;
  readonly disagreement: ClientDisagreement | null;
}

/**
 * `beforeBeat` is the world before the moment's event, while that event is still being drawn. The question and the
 * side effect then stay, so that the picture answers first.
 */
export function reportEpisode(moment: Moment, beforeBeat: World | null = null): EpisodeReport {
  const before = beforeBeat === null ? moment : { ...moment, world: beforeBeat };
  const earlier = beforeBeat && shownOpening(before);
  const opening = earlier ?? shownOpening(moment);
  const episode: Episode =
    opening === null ? findClosedEpisode(moment) : { phase: 'open', opening };
  const action = findLatestAction(earlier === null ? moment : before);
  // Random faults follow each other too quickly for each to start with an empty second line.
  const since = action === null || action.isAutomatic ? null : (action.repeats[0] ?? action);
  const effects = findSideEffects(before, since);
  // The only effect in the present tense must not outlast its leader.
  const sideEffects = findUnstatedEffects(moment, effects, episode).filter(
    ({ kind, node }) => kind !== 'searching' || findServer(moment.world, node)?.node.leadership,
  );
  const isWorking =
    episode.phase === 'decided' ||
    (episode.phase === 'waiting' && !isCausedByNonMembers(episode.situation));
  return {
    episode,
    action,
    sideEffects,
    noOpCommitter: isWorking ? findNoOpCommitter(moment) : null,
    settingsCause: findSettingsCause(before),
    electionCause:
      opening?.kind === 'election' && action ? findElectionCause(before, action) : null,
    disagreement: findLatestDisagreement(before),
  };
}

/** Finds a disagreement about an entry that was committed since the last action or election. */
export function findLatestDisagreement(moment: Moment): ClientDisagreement | null {
  const start = findLastFact(
    moment,
    (fact, timed) => isAction(timed) || fact.kind === 'became-leader',
  );
  const facts = Array.from(recentFacts(moment, (start?.event ?? 1) - 1), ({ fact }) => fact);
  return findClientDisagreement(moment, facts);
}

/** A repair or a client's timeout would hide these earlier effects before they have been read. */
const YIELDS_TO: Partial<Record<SideEffect['kind'], readonly SideEffect['kind'][]>> = {
  searching: ['deleted', 'caught-up', 'older-writes'],
  'client-gave-up': ['older-writes'],
  'caught-up': ['deleted', 'older-writes'],
};

/** A win or commit in the title ends the search, because earlier effects are no longer news. */
function findUnstatedEffects(
  moment: Moment,
  effects: Iterable<SideEffect>,
  episode: Episode,
): readonly SideEffect[] {
  let found: SideEffect | null = null;
  for (const effect of effects) {
    if (effect.kind === 'older-writes' && !areCommitsSafe(moment)) continue;
    const isStated = statesEffect(episode, effect);
    if (isStated && effect.kind === 'caught-up') continue;
    if (isStated) break;
    if (found?.kind === 'older-writes' && effect.kind === 'committed') return [effect, found];
    if (found !== null && !(found.kind in YIELDS_TO)) break;
    if (found === null || YIELDS_TO[found.kind]?.includes(effect.kind)) found = effect;
  }
  // The reason for a lost election matters more than a repair.
  const isLost = episode.phase === 'decided' && episode.outcome.kind === 'lost-election';
  return found === null || (isLost && found.kind in YIELDS_TO) ? [] : [found];
}

function statesEffect(episode: Episode, { kind, node }: SideEffect): boolean {
  if (episode.phase === 'open') return kind === 'won' && episode.opening.kind === 'no-op';
  const subject = subjectOf(episode);
  if (subject.kind === 'still-leads')
    return kind === 'caught-up'
      ? subject.caughtUp.includes(node)
      : subject.caughtUp.length > 0 && (kind === 'won' || kind === 'committed');
  if (subject.kind === 'lost-election' && kind === 'stepped-down') return subject.leader !== null;
  // Without a majority, the title names no leader.
  if (episode.phase === 'waiting' && !episode.canAnyLead) return false;
  if (kind === 'won') return 'leader' in subject && subject.leader === node;
  return kind === 'committed' && ['committed', 'read', 'reconfigured'].includes(subject.kind);
}

export const subjectOf = (
  episode: ClosedEpisode,
): Outcome | RequestOutcome | LostElection | ClusterSituation =>
  episode.phase === 'decided' ? episode.outcome : episode.situation;

/** A request that is blocked during an election needs its answer at once, and so does a lost election. */
function shownOpening(moment: Moment): Opening | null {
  const isAnswered =
    findLostElection(moment) !== null || findRequestOutcome(moment)?.kind === 'blocked';
  return isAnswered ? null : findOpening(moment);
}

/** The outcome of the last request, election or action. Without one, the situation says what the cluster waits for. */
export function findClosedEpisode(moment: Moment): ClosedEpisode {
  const situation = classifySituation(
    moment.world,
    (index, entry) => isEntryCommitted(moment, index, entry) === true,
  );
  const canAnyLead = canAnyServerLead(moment.world);
  const waiting = { phase: 'waiting', situation, canAnyLead } as const;
  if (situation.kind === 'no-replies' || !canAnyLead) return waiting;
  const outcome =
    findLostElection(moment) ??
    findRequestOutcome(moment) ??
    (isCausedByNonMembers(situation) ? null : findOutcome(moment));
  return outcome === null ? waiting : { phase: 'decided', outcome };
}
