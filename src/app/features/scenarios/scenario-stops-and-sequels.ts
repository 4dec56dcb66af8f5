import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { comparedCapabilityOf } from '../../../teaching/scenarios/capability-comparisons.js';
import { expectationDeadline } from '../../../teaching/scenarios/expectation.js';
import { loadScenario } from '../../../teaching/scenarios/load-scenario.js';
import { SCENARIOS_BY_TOPIC } from '../../../teaching/scenarios/scenario-names.js';
import {
  STARTER_SCENARIOS,
  LISTED_TOPICS,
  type NonChallengeScenarioName,
} from './gallery-search.js';

/** The times of a scenario's stops, and the time by which it has shown everything, in ms. */
export interface ScenarioStopAndEndTimes {
  readonly stops: readonly number[];
  readonly end: number;
}

export function scenarioStopAndEndTimes(name: NonChallengeScenarioName): ScenarioStopAndEndTimes {
  const { subject, run } = loadScenario(name);
  const stops = Object.values(subject?.marks ?? {}).toSorted((a, b) => a - b);
  const commands = (run.origin.agenda ?? []).map(({ at }) => at);
  const deadlines = (subject?.expect ?? [])
    .filter((one) => !('never' in one))
    .map(expectationDeadline)
    .filter(Number.isFinite);
  return { stops, end: Math.max(0, ...commands, ...(stops.length > 0 ? stops : deadlines)) };
}

/** The suggestion at a scenario's end. */
export type WatchNextSuggestion =
  | { readonly kind: 'comparison'; readonly name: CapabilityName }
  | { readonly kind: 'other-ending' | 'next'; readonly name: NonChallengeScenarioName };

/** Null for the last scenario of the gallery. */
export function watchNextSuggestionFor(name: NonChallengeScenarioName): WatchNextSuggestion | null {
  const capability = comparedCapabilityOf(name);
  if (capability !== null) return { kind: 'comparison', name: capability };
  // In the paper, (e) replaces (d). Here, it is a separate run.
  if (name === 'figure-8') return { kind: 'other-ending', name: 'figure-8-saved' };
  const first: readonly NonChallengeScenarioName[] = STARTER_SCENARIOS;
  const others = LISTED_TOPICS.flatMap(
    (topic): readonly NonChallengeScenarioName[] => SCENARIOS_BY_TOPIC[topic],
  );
  const order = first.includes(name) ? first : others.filter((one) => !first.includes(one));
  const next = order[order.indexOf(name) + 1];
  return next === undefined ? null : { kind: 'next', name: next };
}
