import { legible, nearestOf } from '../../../core/history/did-you-mean.js';
import { scenarioCalled } from '../../../teaching/scenarios/library.js';
import {
  isChallenge,
  scenarioNames,
  type ScenarioName,
} from '../../../teaching/scenarios/names.js';
import { recordingNames } from '../../../teaching/scenarios/recordings.js';
import { isFramed } from '../../ui/is-embedded.js';
import { isApart } from '../../ui/has-side-panel.js';
import { openDocument } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';

/** Opens a scenario from the library, playing or paused. A challenge waits for the first step. */
export function openScenario(raftarium: Raftarium, name: ScenarioName, plays: boolean): void {
  const scenario = scenarioCalled(name);
  const marks = scenario.subject?.marks;
  const subject = { name, title: null, watch: null, expect: null, ...(marks && { marks }) };
  raftarium.complain(openDocument(raftarium, { ...scenario, subject }));
  // Shows the description only if it does not replace the log, and not in a lecture, where it would reveal the ending.
  // A challenge always needs it.
  const isOpen = isApart() && !raftarium.store.getState().presenting;
  if (isOpen || isChallenge(name)) raftarium.turnTo('subject');
  if (plays && !isChallenge(name)) raftarium.play();
}

/** Opens a scenario by its name. For an unknown name, it shows the list and suggests the nearest name. */
export function openNamed(raftarium: Raftarium, name: string, plays: boolean): boolean {
  const known = scenarioNames.find((one) => one === name);
  if (known === undefined) {
    const nearest = nearestOf(name, [...scenarioNames, ...recordingNames]);
    raftarium.complain([{ kind: 'unknown', path: legible(name), nearest }]);
    raftarium.unfold(isFramed() ? 'run' : 'scenarios');
    return false;
  }
  openScenario(raftarium, known, plays);
  return true;
}
