import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { comparedCapabilityOf } from '../../../../teaching/scenarios/capability-comparisons.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioName,
} from '../../../../teaching/scenarios/scenario-names.js';
import type { AppState } from '../../../store/state/app-state.js';
import { activeStops } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { openRelatedScenario } from './open-related-scenario.js';
import { openScenario } from './open-scenario.js';
import {
  STARTER_SCENARIOS,
  LISTED_TOPICS,
  type NonChallengeScenarioName,
} from './scenario-order.js';
import { isInClass } from '../../../store/modes/class-item.js';

/** The suggestion at a scenario's end. */
type WatchNextSuggestion =
  | { readonly kind: 'comparison'; readonly name: CapabilityName }
  | { readonly kind: 'other-ending' | 'next'; readonly name: NonChallengeScenarioName };

interface SafeEnding {
  readonly name: NonChallengeScenarioName;
  /** The number of the last stop at which both scenarios are the same. */
  readonly sharedStop: number;
}

/** The scenarios that end badly, each with another that plays the same run to a safe end. */
const SAFE_ENDINGS: Readonly<Partial<Record<ScenarioName, SafeEnding>>> = {
  'figure-8': { name: 'figure-8-saved', sharedStop: 4 },
  'two-votes': { name: 'two-votes-saved', sharedStop: 1 },
};

/** Returns what to watch after a scenario, or null after the gallery's last scenario. */
export function watchNextSuggestionFor(name: NonChallengeScenarioName): WatchNextSuggestion | null {
  const capability = comparedCapabilityOf(name);
  if (capability !== null) return { kind: 'comparison', name: capability };
  const ending = SAFE_ENDINGS[name];
  if (ending !== undefined) return { kind: 'other-ending', name: ending.name };
  const first: readonly NonChallengeScenarioName[] = STARTER_SCENARIOS;
  const others = LISTED_TOPICS.flatMap(
    (topic): readonly NonChallengeScenarioName[] => SCENARIOS_BY_TOPIC[topic],
  );
  const order = first.includes(name) ? first : others.filter((one) => !first.includes(one));
  const next = order[order.indexOf(name) + 1];
  return next === undefined ? null : { kind: 'next', name: next };
}

/**
 * Returns what to watch after the open scenario. In a class, no next scenario is suggested, because the class has
 * its own order.
 */
export function suggestedNextScenario(state: AppState): WatchNextSuggestion | null {
  const name = state.runDescription?.name ?? null;
  if (name === null || isBuiltInChallenge(name)) return null;
  const sequel = watchNextSuggestionFor(name);
  return sequel?.kind === 'next' && isInClass(state) ? null : sequel;
}

/** Opens the suggestion for the open scenario, if there is one. */
export function openSuggestedScenario(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const sequel = suggestedNextScenario(state);
  if (sequel === null || state.runDescription?.name == null) return;
  if (sequel.kind === 'comparison') return raftarium.setComparison(sequel.name);
  openRelatedScenario(raftarium, sequel.name);
  raftarium.setEarlierScenarios([...state.earlierScenarios, state.runDescription.name]);
  if (sequel.kind === 'next') return;
  const sharedStop = SAFE_ENDINGS[state.runDescription.name]?.sharedStop;
  const shared = activeStops(raftarium.store.getState()).find(
    ({ number }) => number === sharedStop,
  );
  if (shared !== undefined) raftarium.goToStop(shared);
  raftarium.playToNextStop();
}

/** Undoes `openSuggestedScenario`: opens the scenario that led to this one, at its end. */
export function returnToEarlierScenario(raftarium: Raftarium): void {
  const { earlierScenarios } = raftarium.store.getState();
  const name = earlierScenarios.at(-1);
  if (name === undefined) return;
  openScenario(raftarium, name);
  raftarium.setEarlierScenarios(earlierScenarios.slice(0, -1));
  const end = activeStops(raftarium.store.getState()).at(-1);
  if (end !== undefined) raftarium.goToStop(end);
}
