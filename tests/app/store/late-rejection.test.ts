import { describe, expect, it } from 'vitest';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { documentOf, openWithoutNotes } from '../../compat/stored-samples.js';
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
): { page: Raftarium; deliverLate: SimulationCommand } {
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
  return { page, deliverLate: { do: 'deliver', exchange: second } };
}

/** Saves a page's run as a file that states this version, and opens it on a new page. */
const reopen = (page: Raftarium, version: object = {}): Raftarium =>
  openWithoutNotes(
    documentOf(parseScenario({ ...(scenarioToJson(toRunDocument(page)) as object), ...version })),
  );

const reopenAsLink = async (page: Raftarium): Promise<Raftarium> =>
  openWithoutNotes(documentOf(await decodeRunLink((await encodeRunLink(toRunDocument(page)))!)));

const IGNORED = [5, 4];
const BELIEVED = [2, 4];

const countLoweredNextIndex = (page: Raftarium): number =>
  [...page.playhead().moment.feed].filter(({ fact }) => fact.kind === 'next-index-lowered').length;

describe('A rejection that was overtaken by a repair in the same millisecond', () => {
  it.each([
    ['a person delivers it', asPerson, {}],
    ['a program delivers it', asProgram, {}],
    ['a program names the order of sending', asProgramWithOrder, {}],
    [
      'an edited line swaps the two conditions',
      asProgram,
      { edits: { 'late-rejection': 'prevLogIndex ≠ nextIndex - 1 or sentAt < since' } },
    ],
  ])('is ignored when %s, also after saving', (_, dispatch, origin) => {
    const { page, deliverLate } = repairByHand(dispatch, origin);
    dispatch(page, deliverLate);
    expect([page, reopen(page)].map(worldOf).map(recordsOf)).toEqual([IGNORED, IGNORED]);
  });

  it('is ignored when it arrives after the person has let the clock run', () => {
    const { page } = repairByHand(asPerson);
    page.seekBy(60);
    expect(countLoweredNextIndex(page)).toBe(1);
  });
});

describe('In a file of version 16, such a rejection', () => {
  function openWithRejection(isDelivered: boolean): ReturnType<typeof repairByHand> {
    const { page, deliverLate } = repairByHand(asProgram);
    if (isDelivered) asProgram(page, deliverLate);
    return { page: reopen(page, { raftarium: 16 }), deliverLate };
  }

  it('lowers nextIndex in a saved event, also after saving again', async () => {
    const { page } = openWithRejection(true);
    for (const one of [page, reopen(page), await reopenAsLink(page)])
      expect(recordsOf(worldOf(one))).toEqual(BELIEVED);
  });

  it('lowers nextIndex if the run only plays on', () => {
    const { page } = openWithRejection(false);
    page.seekBy(60);
    expect(countLoweredNextIndex(page)).toBe(2);
  });

  it.each([
    ['person', asPerson],
    ['program', asProgram],
  ])('is ignored when a %s delivers it as the next action, also after saving', async (_, act) => {
    const { page, deliverLate } = openWithRejection(false);
    act(page, deliverLate);
    for (const one of [page, reopen(page), await reopenAsLink(page)])
      expect(recordsOf(worldOf(one))).toEqual(IGNORED);
  });

  it('is ignored when it arrives after any other action, also after saving', async () => {
    const { page } = openWithRejection(false);
    page.dispatch({ do: 'kill', node: 'S3' });
    page.seekBy(60);
    expect([page, reopen(page), await reopenAsLink(page)].map(countLoweredNextIndex)).toEqual([
      1, 1, 1,
    ]);
  });

  it('stays in the saved events when an action follows them', () => {
    const { page } = openWithRejection(true);
    page.dispatch({ do: 'kill', node: 'S3' });
    expect(recordsOf(worldOf(reopen(page)))).toEqual(BELIEVED);
  });
});
