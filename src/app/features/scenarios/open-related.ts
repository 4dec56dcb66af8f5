import type { ScenarioName } from '../../../teaching/scenarios/names.js';
import type { Raftarium } from '../../store/store.js';
import { openScenario } from './open.js';

/**
 * Opens a scenario that the current one links to. A lecture moves along if that is its next or previous item. Moving
 * any further would skip the items in between.
 */
export function openRelated(raftarium: Raftarium, name: ScenarioName, plays: boolean): void {
  const { lecture, presenting } = raftarium.store.getState();
  const near = presenting && lecture !== null ? [lecture.at + 1, lecture.at - 1] : [];
  const at = near.find((i) => lecture?.items[i] === `scenario/${name}`);
  if (at === undefined) openScenario(raftarium, name, plays);
  else lecture?.open(at);
}
