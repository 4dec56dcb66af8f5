import type { Moment } from '../../core/history/moment.js';
import type { World } from '../../core/simulation/world.js';
import { classifySituation } from '../explain/classify-cluster-situation.js';
import { isEntryCommitted } from '../explain/entry-status.js';
import { isCausedByNonMembers, type ClusterSituation } from '../explain/situation-types.js';
import { findLostElection, type LostElection } from './lost-election.js';
import { canAnyServerLead, findOpening, type Opening } from './opening.js';
import { findOutcome, type Outcome } from './outcome.js';
import { findRequestOutcome, type RequestOutcome } from './request-outcome.js';

/** The state of the latest episode, such as a write or an election. */
export type Episode = { readonly phase: 'open'; readonly opening: Opening } | ClosedEpisode;

export type ClosedEpisode =
  | { readonly phase: 'decided'; readonly outcome: Outcome | RequestOutcome | LostElection }
  /** Nothing has happened yet, or nothing can progress. */
  | { readonly phase: 'waiting'; readonly situation: ClusterSituation };

/**
 * `beforeBeat` is the world before the moment's event, while that event is still being drawn. Its question then stays,
 * so that the picture answers it first.
 */
export function findEpisode(moment: Moment, beforeBeat: World | null = null): Episode {
  const opening =
    (beforeBeat && shownOpening({ ...moment, world: beforeBeat })) ?? shownOpening(moment);
  return opening === null
    ? closedEpisode(moment, findRequestOutcome(moment))
    : { phase: 'open', opening };
}

/** A request that fails during an election needs its answer at once, and so does a lost election. */
function shownOpening(moment: Moment): Opening | null {
  if (findLostElection(moment) !== null) return null;
  const kind = findRequestOutcome(moment)?.kind;
  return kind === 'blocked' || kind === 'refused' ? null : findOpening(moment);
}

/** For a paused run, in which a refusal is an event like any other. */
export function findOutcomeOrSituation(moment: Moment): ClosedEpisode {
  const request = findRequestOutcome(moment);
  return closedEpisode(moment, request?.kind === 'refused' ? null : request);
}

/** The outcome of the last request, election or fault. Without one, the situation says what the cluster waits for. */
function closedEpisode(moment: Moment, request: RequestOutcome | null): ClosedEpisode {
  const situation = classifySituation(
    moment.world,
    (index, entry) => isEntryCommitted(moment, index, entry) === true,
  );
  const waiting = { phase: 'waiting', situation } as const;
  if (situation.kind === 'no-replies' || !canAnyServerLead(moment.world)) return waiting;
  const outcome =
    findLostElection(moment) ??
    request ??
    (isCausedByNonMembers(situation) ? null : findOutcome(moment));
  return outcome === null ? waiting : { phase: 'decided', outcome };
}
