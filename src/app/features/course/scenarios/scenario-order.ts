import type { ChallengeName } from '../../../../teaching/scenarios/challenge-names.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioName,
  type ScenarioTopic,
} from '../../../../teaching/scenarios/scenario-names.js';

export type NonChallengeScenarioName = Exclude<ScenarioName, ChallengeName>;

/**
 * A topic that the gallery lists. `beyond` is excluded, because its scenarios appear only in side-by-side comparisons
 * and have no cards of their own.
 */
export type ListedTopic = Exclude<ScenarioTopic, 'beyond'>;

export const LISTED_TOPICS = (Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).filter(
  (topic): topic is ListedTopic => topic !== 'beyond',
);

/**
 * The introductory scenarios, in an order that suits a talk. `figure-8` comes last, because it builds on
 * `stale-candidate` and `conflicting-tail`.
 */
export const STARTER_SCENARIOS = [
  'first-election',
  'replication',
  'leader-crash',
  'catch-up',
  'stale-candidate',
  'minority-leader',
  'conflicting-tail',
  'figure-8',
] as const;

export type StarterScenarioName = (typeof STARTER_SCENARIOS)[number];
