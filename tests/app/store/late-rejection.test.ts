import { describe, expect, it } from 'vitest';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { fileVersionOfRun } from '../../../src/core/history/run-versions.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';
import { continuedOrigin, logsFromDigits } from '../../support/continued-logs.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

type Dispatcher = (page: Raftarium, command: SimulationCommand) => void;

const asPerson: Dispatcher = (page, command) => page.dispatch(command);
const asProgram: Dispatcher = (page, command) => page.forPrograms.dispatch(command);
const asProgramWithOrder: Dispatcher = (page, command) =>
  asProgram(page, command.do === 'deliver' ? { ...command, usesSendOrder: true } : command);

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

/** Returns S1's nextIndex and matchIndex for S2. */
function recordsOf({ servers }: World): readonly (number | undefined)[] {
  const { nextIndex, matchIndex } = servers[0]!.node.leadership!;
  return [nextIndex['S2'], matchIndex['S2']];
}

/** S2 rejects two heartbeats. The first rejection leads to a repair, and the second is left in flight. */
function repairByHand(
  dispatch: Dispatcher,
  origin: Partial<Origin> = {},
): { page: Raftarium; deliverLate: () => void } {
  const logs = continuedOrigin({ logs: logsFromDigits('1122|1|1122'), leader: 0 });
  const page = createRaftarium(
    { ...logs, capabilities: ['fast-backup'], ...origin },
    returningVisitorPreferences,
  );
  const newestToS2 = (): number =>
    Math.max(...worldOf(page).exchanges.flatMap(({ id, to }) => (to === 'S2' ? id : [])));
  const deliver = (exchange: number): void => dispatch(page, { do: 'deliver', exchange });
  function beat(): number {
    dispatch(page, { do: 'beat', node: 'S1' });
    return newestToS2();
  }
  const [first, second] = [beat(), beat()];
  for (const exchange of [first, second, first]) deliver(exchange);
  const entries = newestToS2();
  for (const exchange of [entries, entries]) deliver(exchange);
  expect(recordsOf(worldOf(page))).toEqual([5, 4]);
  return { page, deliverLate: () => deliver(second) };
}

describe('A rejection that was overtaken by a repair in the same millisecond', () => {
  it.each([
    ['is ignored when a person delivers it', asPerson, {}, 5, 13],
    ['lowers nextIndex when a program delivers it', asProgram, {}, 2, 9],
    ['is ignored when a program asks for the order of sending', asProgramWithOrder, {}, 5, 13],
    [
      'is ignored when an edited line swaps the two conditions',
      asPerson,
      { edits: { 'late-rejection': 'prevLogIndex ≠ nextIndex - 1 or sentAt < since' } },
      5,
      13,
    ],
    [
      'lowers nextIndex when a program delivers it to that line',
      asProgram,
      { edits: { 'late-rejection': 'prevLogIndex ≠ nextIndex - 1 or sentAt < since' } },
      2,
      9,
    ],
  ])('%s, also after saving', (_, dispatch, origin, nextIndex, version) => {
    const { page, deliverLate } = repairByHand(dispatch, origin);
    deliverLate();
    const saved = page.run().toData();
    expect(recordsOf(worldOf(page))).toEqual([nextIndex, 4]);
    expect(recordsOf(SavedRunReplayer.of(saved).run.branch(0).tip.world)).toEqual([nextIndex, 4]);
    expect(fileVersionOfRun(saved)).toBe(version);
  });

  it('is ignored when it arrives after the person has let the clock run', () => {
    const { page } = repairByHand(asPerson);
    page.seekBy(60);
    const facts = [...page.playhead().moment.feed].map(({ fact }) => fact);
    expect(facts.filter(({ kind }) => kind === 'next-index-lowered')).toHaveLength(1);
  });
});

it('saves a delivery by hand for earlier releases when no rejection is late', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  page.dispatch({ do: 'deliver', exchange: 1 });
  expect(fileVersionOfRun(page.run().toData())).toBe(6);
});
