// @module-tag slow
import { expect, it } from 'vitest';
import type { BugName } from '../../src/core/edits/bugs.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { createWorld, nextEventAt } from '../../src/core/simulation/world.js';
import { runSetupOfRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../src/teaching/bug-lab/repros.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { FieldNames } from './field-names.js';

const DURATION_MS = 2000;

/* Facts are printed by `raftarium scenario`, and sent by `GET /events`. */
it('the facts of all scenarios and bugs have the released kinds and fields', async () => {
  const origins = [
    ...SCENARIO_NAMES.map((name) => loadScenario(name).run.origin),
    ...Object.entries(BUG_REPROS).map(([name, run]) => runSetupOfRepro(name as BugName, run)),
  ];
  const fields = new FieldNames();
  for (const origin of origins) {
    let world = createWorld(origin);
    while (nextEventAt(world) <= DURATION_MS) {
      world = advanceWorldOneEvent(world);
      for (const fact of world.event.facts) fields.add(fact.kind, fact);
    }
  }
  await expect(String(fields)).toMatchFileSnapshot('snapshots/facts.txt');
});
