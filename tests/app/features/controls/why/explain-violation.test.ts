// @module-tag slow
import { expect, it } from 'vitest';
import { explainCurrentEvent } from '../../../../../src/app/features/controls/why/explain-actions.js';
import { scenarioAt } from '../../../../support/opened-scenario.js';

it.each([
  ['figure-8-mistake', 640, 'committed'],
  ['wiped-voter', 555, 'wiped'],
] as const)('Why? goes from the violation of %s to its first wrong step', (name, time, kind) => {
  const raftarium = scenarioAt(name, time);
  const [violation] = raftarium.playhead().moment.safety.violations;
  explainCurrentEvent(raftarium);
  const { causalChain, moment } = raftarium.store.getState();
  expect(causalChain).toMatchObject({
    fact: { kind },
    effect: moment.world.events,
    violationEvent: violation!.event,
  });
});
