import { expect, it } from 'vitest';
import type { MistakeName } from '../../src/core/edits/bugs.js';
import { advance } from '../../src/core/simulation/advance.js';
import { createWorld, nextEventAt } from '../../src/core/simulation/world.js';
import { originOf } from '../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../src/teaching/bug-lab/repros.js';
import { scenarioCalled } from '../../src/teaching/scenarios/library.js';
import { scenarioNames } from '../../src/teaching/scenarios/names.js';
import { FieldNames } from './field-names.js';

const DURATION_MS = 2000;

/* Facts are printed by `raftarium scenario`, and sent by `GET /events`. */
it('the facts of all scenarios and bugs have the released kinds and fields', async () => {
  const origins = [
    ...scenarioNames.map((name) => scenarioCalled(name).run.origin),
    ...Object.entries(runs).map(([name, run]) => originOf(name as MistakeName, run)),
  ];
  const fields = new FieldNames();
  for (const origin of origins) {
    let world = createWorld(origin);
    while (nextEventAt(world) <= DURATION_MS) {
      world = advance(world);
      for (const fact of world.event.facts) fields.add(fact.kind, fact);
    }
  }
  await expect(String(fields)).toMatchFileSnapshot('snapshots/facts.txt');
});
