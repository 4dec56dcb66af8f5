import { describe, expect, it } from 'vitest';
import { momentFromNextWorld, type Moment } from '../../../src/core/history/moment.js';
import { applyCommand } from '../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { formatStoryRow, listStoryRows, readStory } from '../../support/story-rows.js';

type Examples = {
  readonly [Kind in SimulationCommand['do']]: Omit<Extract<SimulationCommand, { do: Kind }>, 'do'>;
};

/** `rowOf` replaces this ID with that of a message in flight. */
const exchange = 0;

/** A new kind of command fails the type check until it has an example here. */
const EXAMPLES: Examples = {
  request: { to: 'S1', command: 'SET y = 1' },
  stream: { to: 'leader', every: 100 },
  kill: { node: 'S2' },
  restart: { node: 'S4' },
  wipe: { node: 'S2' },
  freeze: { node: 'S2' },
  thaw: { node: 'S5' },
  transfer: { to: 'S2' },
  compact: { node: 'S1' },
  reconfigure: { voters: ['S1', 'S2', 'S3'] },
  'time-out': { node: 'S2' },
  beat: { node: 'S1' },
  'set-timer': { node: 'S2', ms: 20 },
  clock: { node: 'S2', rate: 2 },
  meet: {},
  spread: {},
  cut: { from: 'S1', to: 'S2' },
  heal: { from: 'S2', to: 'S3' },
  partition: { groups: [['S2']] },
  'heal-all': {},
  isolate: { node: 'S2' },
  reconnect: { node: 'S2', peers: ['S3'] },
  link: { from: 'S1', to: 'S2', latency: [5, 9], loss: null },
  'set-latency': { from: 'S1', to: 'S2', ms: 30 },
  send: { from: 'S1', to: 'S2', upTo: 3 },
  drop: { exchange },
  delay: { exchange, by: 20 },
  duplicate: { exchange },
  deliver: { exchange },
  cluster: { nodes: 3, preset: 'figure-2' },
  configure: { settings: { loss: 0.1 } },
  weather: { strength: 0.5 },
  edit: { edits: {} },
  mistake: { mistake: 'votes-for-anyone', node: null },
};

const prepared = (): Moment =>
  playWithLeader(
    [
      crash('S4'),
      { do: 'freeze', node: 'S5' },
      { do: 'cut', from: 'S2', to: 'S3' },
      write(1),
      30,
      write(2),
    ],
    { nodes: 5, capabilities: ['transfer', 'snapshots', 'joint-consensus'] },
  );

/** Returns the text of the first row of a command's event. */
function rowOf(kind: string, by: 'you' | 'script'): string | undefined {
  const before = prepared();
  const own = EXAMPLES[kind as keyof Examples];
  const inFlight = before.world.exchanges.findLast(({ to }) => to === 'S2')!.id;
  const command = { do: kind, ...own, ...('exchange' in own && { exchange: inFlight }) };
  const timed = { at: before.world.time, command: command as SimulationCommand };
  const moment = momentFromNextWorld(before, applyCommand(before.world, timed, by));
  const [fact] = moment.world.event.facts;
  expect(fact?.kind).not.toBe('command-refused');
  const row = listStoryRows(moment).find((one) => 'fact' in one && one.fact === fact);
  return row && formatStoryRow(row).text;
}

describe.each(Object.keys(EXAMPLES))('The command %s', (kind) => {
  it('has a row when the user gives it', () => {
    expect(rowOf(kind, 'you')).toBeDefined();
  });

  // A script's deliveries are the run itself, like any other arrival.
  it.skipIf(kind === 'deliver')('has a row without “you” when a script gives it', () => {
    expect(rowOf(kind, 'script')).toMatch(/^(?!.*\b[Yy]ou\b)/);
  });
});

const FORCED = 'You forced S2’s election timer to expire';
const repeat = (count: number, ...moves: readonly Move[]): Move[] =>
  Array.from({ length: count }, () => moves).flat();
/** The rows after the first election. */
const storyAfter = (moves: readonly Move[]): readonly string[] =>
  readStory(playWithLeader(moves)).slice(3);

describe('An action', () => {
  it('keeps its row among merged elections', () => {
    const moment = playWithLeader([isolate('S2'), 1500, timeOut('S2'), 2500], {
      settings: { electionTimeout: [150, 300] },
    });
    expect(readStory(moment).slice(-2)).toEqual([FORCED, expect.stringMatching(/^\d+ elections/)]);
  });

  it('keeps its row among automatic requests', () => {
    const story = storyAfter([{ do: 'stream', to: 'S1', every: 15 }, 300, write(77), 300]);
    expect(story.slice(1, 3)).toEqual(['A client sends x = 77 to S1', 'x = 77 is committed']);
  });

  it('is counted if it is repeated', () => {
    expect(storyAfter(repeat(3, { do: 'beat', node: 'S1' }))).toEqual([
      'You forced S1’s heartbeat timer to expire [3×]',
    ]);
  });

  it('is not counted together with the same action on another server', () => {
    expect(storyAfter([crash('S2'), crash('S3')])).toEqual(['You crashed S2', 'You crashed S3']);
  });

  it('has no row if it was impossible', () => {
    expect(storyAfter([crash('S2'), timeOut('S2')])).toEqual(['You crashed S2']);
  });
});

describe('Requests', () => {
  it.each([
    [11, 11],
    [12, 1],
  ])('in a series of %i have %i rows', (count, rows) => {
    const story = storyAfter(repeat(count, write(1), 40));
    expect(story.filter((row) => /^(?:A client sends|Clients send 12 )/.test(row))).toHaveLength(
      rows,
    );
  });

  it.each<[string, readonly Move[], string]>([
    ['no leader', [write(2)], 'There is no leader to take the client’s request'],
    ['a crashed server', [write(2, 'S1')], 'The client cannot reach S1'],
    [
      'a follower of a crashed leader',
      [write(2, 'S2'), 50],
      'S2 replies to the client: 503, the leader cannot be reached',
    ],
  ])('say that they failed at %s, but give a scenario no stop', (_, moves, text) => {
    const moment = playWithLeader([crash('S1'), ...moves]);
    expect(readStory(moment).at(-1)).toBe(`${text} [the request was x = 2]`);
    expect(mainEventsOf(moment.feed).items.filter(({ kind }) => kind === 'other')).toEqual([]);
  });

  it('are named when a later leader commits them', () => {
    const story = storyAfter([write(1), 11, crash('S1'), timeOut('S2'), 50, write(2), 50]);
    expect(story.slice(-2)).toEqual([
      'x = 2 is committed',
      'x = 1 is committed [although its client got no answer]',
    ]);
  });

  it('are not named again after a row that has their commands', () => {
    expect(storyAfter([write(1), 50]).at(-1)).toMatch(/^Entry 1 \(x = 1\) is committed/);
  });
});

const deliver = (...ids: readonly number[]): Move[] =>
  ids.map((id) => ({ do: 'deliver', exchange: id }));

it('The deliveries between two actions share one row', () => {
  const next = playWithLeader([]).world.nextExchangeId;
  const beat: Move = { do: 'beat', node: 'S1' };
  const story = storyAfter([beat, ...deliver(next, next + 1, next), beat, ...deliver(next + 1)]);
  expect(story.filter((row) => row.includes('delivered'))).toEqual([
    'You delivered 3 messages',
    expect.stringMatching(/^You delivered S3’s reply/),
  ]);
});
