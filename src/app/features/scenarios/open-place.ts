import type { BugName } from '../../../core/edits/bugs.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import type { BuiltInTraceName } from '../../../teaching/scenarios/built-in-trace-loaders.js';
import type { AnswerPlace } from '../../../teaching/scenarios/learner-questions.js';
import { activeStops } from '../../store/scenario-stops.js';
import type { Raftarium } from '../../store/store.js';
import { loadBugLab } from '../bug-lab/lazy.js';
import { loadLesson } from '../lesson/lazy.js';
import { openBundledRecording } from './open-recording.js';
import { openScenario } from './open-scenario.js';

/** A place to which a question or a search result leads. Stop 0 is a scenario's start. */
export type Place =
  | AnswerPlace
  | { readonly comparison: CapabilityName }
  | { readonly recording: BuiltInTraceName }
  | { readonly bug: BugName };

export async function openPlace(raftarium: Raftarium, place: Place): Promise<void> {
  if ('scenario' in place) {
    openScenario(raftarium, place.scenario);
    const stop = activeStops(raftarium.store.getState())[place.stop];
    if (stop !== undefined && stop.place !== 'start') raftarium.goToStop(stop);
  } else if ('lesson' in place) {
    await (await loadLesson()).openLessonAtStep(raftarium, place.lesson, place.step - 1);
  } else if ('comparison' in place) {
    raftarium.setComparison(place.comparison);
  } else if ('sheet' in place) {
    raftarium.toggleSheet(place.sheet);
  } else {
    raftarium.toggleSheet(null);
    if ('bug' in place) (await loadBugLab()).openBugRepro(raftarium, place.bug);
    else await openBundledRecording(raftarium, place.recording);
  }
}
