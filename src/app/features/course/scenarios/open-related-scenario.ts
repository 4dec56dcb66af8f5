import type { ScenarioName } from '../../../../teaching/scenarios/scenario-names.js';
import type { Raftarium } from '../../../store/store.js';
import { openScenario } from './open-scenario.js';
import { presentedLecture } from '../../../store/modes/class-item.js';

/**
 * Opens a scenario that the current scenario links to. If the target is the lecture's current, next or previous
 * item, the lecture moves to that item. Otherwise, the lecture keeps its position, so that no items are skipped.
 */
export function openRelatedScenario(raftarium: Raftarium, name: ScenarioName): void {
  const lecture = presentedLecture(raftarium.store.getState());
  const neighbours = lecture === null ? [] : [lecture.at + 1, lecture.at - 1, lecture.at];
  const position = neighbours.find((i) => lecture?.items[i] === `scenario/${name}`);
  if (position === undefined) openScenario(raftarium, name);
  else lecture?.openItem(position);
}
