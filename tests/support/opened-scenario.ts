import { openScenario } from '../../src/app/features/course/scenarios/open-scenario.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from './preferences.js';

/** A page with a scenario, paused at a time in ms. Playing does not wait at its stops. */
export function scenarioAt(name: ScenarioName, time?: number): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences, {
    lingersAtStops: false,
    pausesAtEnd: false,
  });
  openScenario(raftarium, name);
  if (time !== undefined) raftarium.seekBy(time - raftarium.playhead().time);
  return raftarium;
}
