import type { BugName } from '../../../../core/edits/bugs.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import type { BuiltInTraceName } from '../../../../teaching/scenarios/built-in-trace-loaders.js';
import {
  SCENARIO_STOP_BY_QUESTION,
  type QuestionName,
  type ScenarioStopRef,
} from '../../../../teaching/scenarios/learner-questions.js';
import type { LessonName } from '../../../../teaching/scenarios/lesson-names.js';
import type { ScenarioName } from '../../../../teaching/scenarios/scenario-names.js';
import { questionAnsweredByRun } from '../../../store/modes/mode-stack.js';
import { activeStops } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { loadViolations } from '../../panels/violations/lazy.js';
import { loadLesson } from '../../course/lesson/lazy.js';
import { openBundledRecording } from '../../course/scenarios/open-recording.js';
import { openScenario } from '../../course/scenarios/open-scenario.js';

/** A place to which a card or a search result leads. */
export type SearchDestination =
  | ScenarioStopRef
  | { readonly start: ScenarioName }
  | { readonly question: QuestionName }
  | { readonly lesson: LessonName }
  | { readonly comparison: CapabilityName }
  | { readonly recording: BuiltInTraceName }
  | { readonly diagram: 'roles' }
  | { readonly bug: BugName };

function openStop(raftarium: Raftarium, place: ScenarioStopRef): void {
  openScenario(raftarium, place.scenario);
  const stop = activeStops(raftarium.store.getState())[place.stop];
  if (stop !== undefined && stop.place !== 'start') raftarium.goToStop(stop);
}

/** Opens the stop that shows a question's answer. Exit returns to the question. */
export function showAnswer(raftarium: Raftarium, question: QuestionName): void {
  const place = SCENARIO_STOP_BY_QUESTION[question];
  if (place === null) return;
  // Close any answer that is already being shown.
  if (questionAnsweredByRun(raftarium.store.getState()) !== null)
    raftarium.returnFromDemonstration();
  const suspended = raftarium.captureRun();
  openStop(raftarium, place);
  raftarium.showDemonstration(suspended, { sheet: 'scenarios', openQuestion: question });
}

export async function openSearchDestination(
  raftarium: Raftarium,
  place: SearchDestination,
): Promise<void> {
  if ('start' in place) {
    openScenario(raftarium, place.start);
  } else if ('scenario' in place) {
    openStop(raftarium, place);
  } else if ('question' in place) {
    showAnswer(raftarium, place.question);
  } else if ('lesson' in place) {
    await (await loadLesson()).openLessonByName(raftarium, place.lesson);
  } else if ('comparison' in place) {
    raftarium.setComparison(place.comparison);
  } else if ('diagram' in place) {
    raftarium.selectTab(place.diagram);
    raftarium.setPanelExpanded(true);
  } else {
    raftarium.toggleSheet(null);
    if ('bug' in place) (await loadViolations()).openBugRepro(raftarium, place.bug);
    else await openBundledRecording(raftarium, place.recording);
  }
}
