import { expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { toSimulatedMoment } from '../../../src/external/trace-replay/resume-simulation.js';
import { extractFaultsAndRequests } from '../../../src/external/trace-replay/extract-faults-and-requests.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { parseTraceTexts, formatOwnTrace, simulateWorlds } from '../../support/traces.js';

const [from, to] = [800, 1400];

/** A recorded run in which S1 is cut off between `from` and `to`. */
function partitionedRun(): { readonly run: Run; readonly end: number } {
  const agenda = [
    { at: from, command: { do: 'partition', groups: [['S1']] } },
    { at: to, command: { do: 'heal-all' } },
  ] as const;
  const [recording] = parseTraceTexts(
    formatOwnTrace(simulateWorlds({ seed: 3, agenda }, 2500)),
  ).recordings;
  const builder = runGeneratorToEnd(prepareTraceReplay(recording!));
  const after = builder.after.bind(builder);
  const { first, end } = builder;
  const run = new Run(
    { seed: 0 },
    { first, end, after, toResumable: toSimulatedMoment, unknownFields: new Set() },
  );
  return { run, end };
}

it('infers cuts from lost messages, and heals each link when a message arrives again', () => {
  const { run, end } = partitionedRun();
  const links = extractFaultsAndRequests(run, 0, end).flatMap(({ at, command }) =>
    command.do === 'cut' || command.do === 'heal' ? [{ at, ...command }] : [],
  );
  expect(links.length).toBeGreaterThan(0);
  for (const link of links) {
    expect([link.from, link.to]).toContain('S1');
    const [earliest, latest] = link.do === 'cut' ? [from - 20, to] : [to, to + 400];
    expect(link.at).toBeGreaterThanOrEqual(earliest);
    expect(link.at).toBeLessThanOrEqual(latest);
  }
  const open = new Set(links.map((one) => `${one.from}${one.to}`));
  expect(links.filter((one) => one.do === 'heal')).toHaveLength(open.size);
});

const losesMessage = ({ world }: Moment): boolean =>
  world.event.facts.some(({ kind }) => kind === 'message-lost');

it('leaves out a cut whose lost message was already in flight at the starting event', () => {
  const { run, end } = partitionedRun();
  let start = run.at(0, 0);
  while (!losesMessage(run.next(0, start))) start = run.next(0, start);
  const { events, time } = start.world;
  const earlyCommands = (event: number) =>
    extractFaultsAndRequests(run, event, end)
      .filter(({ at }) => at <= time)
      .map(({ command }) => command.do);
  expect(earlyCommands(0)).toContain('cut');
  expect(earlyCommands(events)).toEqual([]);
});
