// @module-tag slow
import { expect, it } from 'vitest';
import { countFactsForClaim } from '../../../../../src/teaching/scenarios/claim.js';
import type { Fact } from '../../../../../src/core/simulation/facts.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { createRunEventCounter } from '../../../../../src/app/features/sharing/embed/run-event-counts.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

it('The totals for an embedding page count all events, even after skipping ahead or going back', () => {
  const raftarium = createRaftarium({ seed: 3, nodes: 5 }, returningVisitorPreferences);
  raftarium.dispatch({ do: 'stream', every: 100, to: 'leader' });
  raftarium.dispatch({ do: 'weather', strength: 3 });
  const count = createRunEventCounter();
  const checkTotalsAt = (time: number) => {
    while (raftarium.playhead().time < time) raftarium.advanceTowards(time);
    const { moment } = raftarium.playhead();
    const run = raftarium.run();
    const { id } = raftarium.branch();
    const facts: Fact[] = [];
    for (let i = 0; i <= moment.world.events; i++) facts.push(...run.at(id, i).world.event.facts);
    const totals = count(moment);
    expect(totals).toMatchObject({
      elections: countFactsForClaim({ elections: 0 }, facts),
      wins: countFactsForClaim({ wins: 0 }, facts),
    });
    expect(totals.term).toBe(Math.max(...moment.world.servers.map((one) => one.node.currentTerm)));
    return totals;
  };
  const early = checkTotalsAt(900);
  const before = raftarium.playhead().moment;
  raftarium.dispatch({ do: 'kill', node: findLeader(before.world)?.id ?? '' });
  const late = checkTotalsAt(4000);
  expect(late.elections).toBeGreaterThan(early.elections);
  expect(late.commits).toBeGreaterThan(early.commits);
  expect(count(before)).toEqual(early);
});
