import type { ScenarioName } from '../../../../teaching/scenarios/scenario-names.js';
import type { Raftarium } from '../../../store/store.js';
import { openScenario } from './open-scenario.js';
import { presentedClass } from '../../../store/modes/class-item.js';

/**
 * Opens a scenario that the current scenario links to. If the target is the class's current, next or previous
 * item, the class moves to that item. Otherwise, the class keeps its position, so that no items are skipped.
 */
export function openRelatedScenario(raftarium: Raftarium, name: ScenarioName): void {
  const activeClass = presentedClass(raftarium.store.getState());
  const neighbours =
    activeClass === null ? [] : [activeClass.at + 1, activeClass.at - 1, activeClass.at];
  const position = neighbours.find((i) => {
    const item = activeClass?.document.items[i];
    return item !== undefined && 'scenario' in item && item.scenario === name;
  });
  if (position === undefined) openScenario(raftarium, name);
  else activeClass?.openItem(position);
}
