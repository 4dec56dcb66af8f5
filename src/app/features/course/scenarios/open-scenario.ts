import { formatUntrustedName, findSimilarName } from '../../../../core/history/did-you-mean.js';
import { CAPABILITY_NAMES } from '../../../../core/raft/capabilities.js';
import { QUESTION_NAMES } from '../../../../teaching/scenarios/learner-questions.js';
import { loadScenario } from '../../../../teaching/scenarios/load-scenario.js';
import {
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../../teaching/scenarios/scenario-names.js';
import { descriptionWithOutline } from '../../../../teaching/story/scenario-outline.js';
import { BUILT_IN_TRACE_NAMES } from '../../../../teaching/scenarios/built-in-trace-loaders.js';
import { openRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { SCENARIO_SEARCH_DRAFT_KEY } from './search-draft-key.js';

/** Opens a scenario from the library, paused. */
export function openScenario(raftarium: Raftarium, name: ScenarioName): void {
  const scenario = loadScenario(name);
  const runDescription = { name, title: null, watch: null, expect: null };
  raftarium.showProblems(
    openRunDocument(
      raftarium,
      { ...scenario, runDescription, picture: {} },
      descriptionWithOutline,
    ),
  );
  raftarium.showDescription();
  raftarium.selectTab('story');
}

/** Opens a scenario by its name. For an unknown name, it shows the list and suggests the nearest name. */
export function openScenarioByName(raftarium: Raftarium, name: string): boolean {
  const match = SCENARIO_NAMES.find((one) => one === name);
  if (match === undefined) {
    showUnknownName(raftarium, name, [...SCENARIO_NAMES, ...BUILT_IN_TRACE_NAMES]);
    return false;
  }
  openScenario(raftarium, match);
  return true;
}

/**
 * Opens the comparison for a capability's name. For an unknown name, it shows the scenario list and suggests the
 * nearest name.
 */
export function openComparisonByName(raftarium: Raftarium, name: string): boolean {
  const match = CAPABILITY_NAMES.find((one) => one === name);
  if (match === undefined) showUnknownName(raftarium, name, CAPABILITY_NAMES);
  else raftarium.setComparison(match);
  return match !== undefined;
}

/**
 * Shows the answer to a learner's question. For an unknown name, it shows the scenario list and suggests the nearest
 * name.
 */
export function openQuestionByName(raftarium: Raftarium, name: string): boolean {
  // Clear the search box, because the results of an earlier search would cover the answer.
  raftarium.drafts.write(SCENARIO_SEARCH_DRAFT_KEY, undefined);
  const match = QUESTION_NAMES.find((one) => one === name);
  if (match === undefined) showUnknownName(raftarium, name, QUESTION_NAMES);
  else raftarium.showQuestion(match);
  return match !== undefined;
}

function showUnknownName(raftarium: Raftarium, name: string, known: readonly string[]): void {
  const nearest = findSimilarName(name, known);
  raftarium.showProblems([{ kind: 'unknown', path: formatUntrustedName(name), nearest }]);
  if (raftarium.store.getState().sheet !== 'scenarios') raftarium.toggleSheet('scenarios');
}
