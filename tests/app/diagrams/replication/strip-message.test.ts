import { describe, expect, it, vi } from 'vitest';
import { createStripMessageFinder } from '../../../../src/app/diagrams/replication/strip-message.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import type { RunSource } from '../../../../src/core/history/run-source.js';
import { Run } from '../../../../src/core/history/run.js';
import type { TimedCommand } from '../../../../src/core/simulation/command.js';
import type { Origin } from '../../../../src/core/simulation/world.js';
import type { FollowedMessage } from '../../../../src/teaching/replication/followed-message.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, timeOut, write } from '../../../support/short-runs.js';

type Script = readonly (readonly [at: number, command: TimedCommand['command']])[];

/** Plays a script in which S1 leads from 20 ms on, and sends heartbeats at 120 ms and every 100 ms after that. */
function runOf(script: Script, origin?: Partial<Origin>): Run {
  const agenda = [[0, timeOut('S1')] as const, ...script].map(([at, command]) => ({ at, command }));
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  return new Run({ seed: 1, settings, agenda, ...origin });
}

let blank: AppState | undefined;

/** Returns the state at a time in ms, without a highlight, and so without a subject. */
function stateAt(run: Run, time: number, change?: object): AppState {
  blank ??= createRaftarium({ seed: 1 }, returningVisitorPreferences).store.getState();
  while (run.nextAt(0, run.branch(0).tip) <= time) run.next(0, run.branch(0).tip);
  return { ...blank, highlight: null, span: null, moment: run.atTime(0, time), ...change };
}

const about = (server: string) => ({ tool: { highlightTargetAt: () => ({ servers: [server] }) } });
const nameOf = (message: FollowedMessage | null) =>
  message && `to ${message.exchange.to} at ${message.exchange.sentAt}`;
const shownAt = (run: Run, time: number, change?: object) =>
  nameOf(createStripMessageFinder(() => run)(stateAt(run, time, change)));

describe('Without a subject, the strip', () => {
  const cut = { do: 'link', from: 'S1', to: 'S3', latency: null, loss: 0.9 } as const;

  it.each<[string, Script, number, string | null]>([
    ['shows the latest news, and not later heartbeats', [[50, write(1)]], 250, 'to S3 at 120'],
    [
      'passes over a lost message',
      [
        [50, write(1)],
        [150, cut],
      ],
      250,
      'to S3 at 120',
    ],
    ['shows a new entry on its way', [[50, write(1)]], 50, 'to S2 at 50'],
    [
      'passes over an entry that is not sent yet',
      [
        [50, write(1, 'S2')],
        [55, write(2)],
      ],
      60,
      'to S2 at 55',
    ],
    [
      'shows nothing of an earlier cluster',
      [[50, { do: 'cluster', nodes: 3, preset: 'figure-2' }]],
      50,
      null,
    ],
  ])('%s', (_, script, time, expected) => {
    expect(shownAt(runOf(script), time)).toBe(expected);
  });

  it.each([
    ['the latest news of the server that an author names', 'S2', 'to S2 at 120'],
    ['other news if that server has no message', 'S9', 'to S3 at 120'],
  ])('shows %s', (_, server, expected) => {
    expect(shownAt(runOf([[50, write(1)]]), 250, about(server))).toBe(expected);
  });

  it('picks the wanted request among those of one event', () => {
    expect(shownAt(runOf([[50, write(1)]]), 50, about('S3'))).toBe('to S3 at 50');
  });

  it('shows a heartbeat if two servers have never had news', () => {
    const disk = { currentTerm: 1, votedFor: 'S1', log: [] };
    const run = runOf([], { nodes: 2, leader: 'S1', disks: [disk, disk], agenda: [] });
    expect(shownAt(run, 1)).toBe('to S2 at 1');
  });

  it('shows nothing that a real cluster has forgotten', () => {
    const run = runOf([[50, write(1)]]);
    const state = stateAt(run, 49);
    vi.spyOn(run, 'at').mockReturnValue(state.moment);
    expect(createStripMessageFinder(() => run)(state)).toBeNull();
  });

  it.each([
    [3, 80],
    [1, 0],
  ])(
    'replays, in a long run of %i servers, %i different events in search of a message',
    (nodes, count) => {
      const run = runOf(
        Array.from({ length: 16 }, (_, i) => [50 + 20 * i, write(i)] as const),
        { nodes },
      );
      const state = stateAt(run, 900, about('S9'));
      const first = run.at(0, 0);
      const at = vi.spyOn(run, 'at').mockReturnValue(first);
      createStripMessageFinder(() => run)(state);
      const replayed = at.mock.calls.slice(0, -1).map(([, events]) => events);
      expect([replayed.length, new Set(replayed).size]).toEqual([count, count]);
    },
  );
});

describe('During playback, the strip', () => {
  const [OLD, NEW] = ['to S2 at 50', 'to S3 at 120'];
  const playing = { playing: true };

  /** Begins to show the request of 50 ms at a real time of 1,000 ms. The refused command adds a fact without a message. */
  function start() {
    const run = runOf([
      [50, write(1)],
      [55, crash('S9')],
    ]);
    const sourceOf = vi.fn<() => RunSource>(() => run);
    const find = createStripMessageFinder(sourceOf);
    const first = find(stateAt(run, 50, playing), 1000);
    const show = (time: number, realMs: number, change?: object) =>
      find(stateAt(run, time, { ...playing, ...change }), realMs);
    return { run, sourceOf, first, show };
  }

  it.each<[string, number, object, string]>([
    ['keeps a message until it could be read', 2499, {}, OLD],
    ['moves on after that', 2500, {}, NEW],
    ['moves on at a pause', 1001, { playing: false }, NEW],
    ['moves on at a stop', 1001, { isAtStop: true }, NEW],
  ])('%s', (_, realMs, change, expected) => {
    expect(nameOf(start().show(150, realMs, change))).toBe(expected);
  });

  it('keeps a message between two events', () => {
    const { show } = start();
    show(150, 1001);
    expect(nameOf(show(150, 1002))).toBe(OLD);
  });

  it('counts the reading time from when a message first appeared', () => {
    const { show, first } = start();
    expect(show(55, 2500)).toBe(first);
    expect(nameOf(show(150, 2501))).toBe(NEW);
  });

  it('searches again only after new facts', () => {
    const { show, run } = start();
    show(150, 2500);
    const at = vi.spyOn(run, 'at');
    expect([nameOf(show(250, 9000)), at.mock.calls]).toEqual([NEW, []]);
  });

  it('starts afresh when the playhead goes back', () => {
    expect(nameOf(start().show(0, 1001))).toBe('to S2 at 0');
  });

  it('starts afresh on another branch', () => {
    const { show, run } = start();
    const branch = run.fork(0, stateAt(run, 150).moment.world.events);
    expect(nameOf(show(150, 1001, { branch }))).toBe(NEW);
  });

  it('starts afresh in another run', () => {
    const { show, run, sourceOf } = start();
    stateAt(run, 150);
    sourceOf.mockReturnValue(run.copy());
    expect(nameOf(show(150, 1001))).toBe(NEW);
  });

  it.each([3, 5])('drops its message when a new cluster of %i servers begins', (nodes) => {
    const run = runOf([[50, { do: 'cluster', nodes, preset: 'figure-2' }]]);
    const find = createStripMessageFinder(() => run);
    expect([49, 50].map((time) => find(stateAt(run, time, playing), time) === null)).toEqual([
      false,
      true,
    ]);
  });
});
