import type { CurrentSplit } from '../explain/current-split.js';
import type { ClusterSituation } from '../explain/situations/situation-types.js';
import type { ClusterResult } from './cluster-result.js';
import type { CurrentLoss } from './lost-election.js';
import type { OpenQuestion } from './open-question.js';
import type { RequestResult } from './request-result.js';

/** The state of the latest episode, such as a write or an election. */
export type Episode = { readonly phase: 'open'; readonly opening: OpenQuestion } | ClosedEpisode;

export type EpisodeResult = ClusterResult | RequestResult | CurrentLoss | CurrentSplit;

export type ClosedEpisode =
  | { readonly phase: 'decided'; readonly outcome: EpisodeResult }
  /** Nothing has happened yet, or nothing can progress. */
  | {
      readonly phase: 'waiting';
      readonly situation: ClusterSituation;
      readonly canAnyLead: boolean;
    };

export const conclusionOf = (episode: ClosedEpisode): EpisodeResult | ClusterSituation =>
  episode.phase === 'decided' ? episode.outcome : episode.situation;
