import { describe, expect, it } from 'vitest';
import { en as enPage } from '../../../src/i18n/en/words.js';
import { announcementWords } from '../../../src/i18n/catalogs/screen-reader-announcements.js';
import { zh as zhPage } from '../../../src/i18n/zh/words.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../src/app/store/playback-speeds.js';
import type { AppState } from '../../../src/app/store/app-state.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import {
  describeShortcutEffects,
  describeViewAndModeChanges,
  describeMomentChange,
  announcementsBetween,
  describeSelectionChange,
} from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { describeCountdown } from '../../../src/app/diagrams/stage/screen-reader-lists.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { verdictsOf } from '../../../src/i18n/describe/verdicts.js';
import { formatPhrase } from '../../../src/i18n/phrases.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const en = { ...enPage, aloud: announcementWords.en };
const zh = { ...zhPage, aloud: announcementWords.zh };
import { factPattern, situationPattern } from '../../support/words.js';

/** A run with a leader. */
function runWithLeader(): Raftarium {
  const raftarium = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  raftarium.seekBy(300);
  return raftarium;
}

/** The states before and after an action. */
function statesAround(
  { store }: Raftarium,
  action: () => void,
): readonly [now: AppState, before: AppState] {
  const before = store.getState();
  action();
  return [store.getState(), before];
}

const USER_COMMANDS: readonly SimulationCommand[] = [
  { do: 'kill', node: 'S1' },
  { do: 'restart', node: 'S1' },
  { do: 'freeze', node: 'S2' },
  { do: 'thaw', node: 'S2' },
  { do: 'cut', from: 'S1', to: 'S2', both: true },
  { do: 'heal', from: 'S1', to: 'S2', both: true },
  { do: 'partition', groups: [['S3']] },
  { do: 'heal-all' },
  { do: 'time-out', node: 'S1' },
  { do: 'request', to: 'leader', command: 'SET x = 1' },
];

describe('The screen reader', () => {
  it.each([
    ['paused', false],
    ['playing', true],
  ])('announces every user action once while the run is %s', (_, plays) => {
    const raftarium = runWithLeader();
    if (plays) raftarium.play();
    const announced = USER_COMMANDS.map((command) => {
      const [now, before] = statesAround(raftarium, () => raftarium.dispatch(command));
      // It is not told again as news.
      expect(announcementsBetween(before, now, en)).toEqual([]);
      return describeMomentChange(now, before, en);
    });
    expect(announced).not.toContain(null);
    expect(new Set(announced).size).toBe(USER_COMMANDS.length);
  });

  it('announces the same events however often the page is updated', () => {
    const raftarium = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
    const start = raftarium.store.getState();
    raftarium.seekBy(150);
    const between = raftarium.store.getState();
    raftarium.seekBy(150);
    const end = raftarium.store.getState();
    const inOneUpdate = announcementsBetween(start, end, en);
    expect(inOneUpdate.map(({ text }) => text)).toContainEqual(
      expect.stringMatching(/leads term 1/),
    );
    expect([
      ...announcementsBetween(start, between, en),
      ...announcementsBetween(between, end, en),
    ]).toEqual(inOneUpdate);
  });

  it.each([
    ['S1', /took over/],
    ['S2', /S1 is still the leader/],
  ])('announces the outcome of %s’s crash once', (node, outcome) => {
    const raftarium = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
    raftarium.dispatch({ do: 'time-out', node: 'S1' });
    raftarium.seekBy(100);
    raftarium.dispatch({ do: 'kill', node });
    const heard = Array.from({ length: 100 }, () => {
      const [now, before] = statesAround(raftarium, () => raftarium.seekBy(20));
      return now.moment === before.moment ? [] : announcementsBetween(before, now, en);
    }).flat();
    expect(heard.filter(({ topic }) => topic === 'outcome').map(({ text }) => text)).toEqual([
      expect.stringMatching(outcome),
    ]);
  });

  it('reads a leader’s lease in place of its heartbeat timer', () => {
    const capabilities = ['no-op', 'check-quorum', 'read-index', 'lease-reads'] as const;
    const raftarium = createRaftarium({ seed: 1, capabilities }, returningVisitorPreferences);
    raftarium.dispatch({ do: 'time-out', node: 'S1' });
    raftarium.seekBy(200);
    const { world } = raftarium.playhead().moment;
    expect(
      world.servers.map((server) => describeCountdown(server, world, en).split(' ')[0]),
    ).toEqual(['lease', 'election', 'election']);
  });

  it('announces a split vote', () => {
    const raftarium = createRaftarium(
      loadScenario('split-vote').run.origin,
      returningVisitorPreferences,
    );
    const [split, start] = statesAround(raftarium, () => raftarium.seekBy(150));
    expect(announcementsBetween(start, split, en).at(-1)?.text).toMatch(situationPattern('split'));
  });

  it('announces the reply to the user’s own request', () => {
    const raftarium = createRaftarium(
      loadScenario('split-vote').run.origin,
      returningVisitorPreferences,
    );
    raftarium.seekBy(450);
    raftarium.sendClientRequest('SET z = 9');
    raftarium.play();
    const [now, before] = statesAround(raftarium, () => raftarium.tick(8000, 1000));
    expect(announcementsBetween(before, now, en).at(-1)?.text).toMatch(/z ?= ?9/);
  });

  it('says why a leader does not commit an entry that a majority has', () => {
    const raftarium = createRaftarium(
      loadScenario('figure-8').run.origin,
      returningVisitorPreferences,
    );
    const [now, before] = statesAround(raftarium, () => raftarium.seekBy(470));
    expect(announcementsBetween(before, now, en).map(({ text }) => text)).toContainEqual(
      expect.stringMatching(factPattern('from-earlier-term')),
    );
  });

  it('announces a scenario’s planned command as an event, not as a user action', () => {
    const agenda = [{ at: 50, command: { do: 'partition', groups: [['S3']] } }] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 3, agenda }, returningVisitorPreferences);
    raftarium.updatePreferences({ skipQuiet: false });
    raftarium.play();
    const [now, before] = statesAround(raftarium, () =>
      raftarium.tick(51 / DEFAULT_PLAYBACK_SPEED, 1000),
    );
    expect(now.moment.world.event.kind).toBe('command');
    expect(describeMomentChange(now, before, en)).toBeNull();
    expect(announcementsBetween(before, now, en)).toHaveLength(1);
  });

  it('names a selected node, link or message, but not again when it changes', () => {
    const raftarium = runWithLeader();
    raftarium.sendClientRequest('SET x = 1');
    const [exchange] = raftarium.store.getState().moment.world.exchanges;
    if (exchange === undefined) throw new Error('no message is in flight');
    const announced = [
      { kind: 'node', id: 'S1' } as const,
      { kind: 'link', from: 'S1', to: 'S2' } as const,
      { kind: 'message', exchange, hasEnded: false } as const,
    ].map((selection) =>
      describeSelectionChange(...statesAround(raftarium, () => raftarium.select(selection)), en),
    );
    expect(announced).toEqual([
      expect.stringContaining('S1'),
      en.aloud.link('S1', 'S2', false),
      expect.stringContaining(exchange.to),
    ]);
    expect(
      describeSelectionChange(...statesAround(raftarium, () => raftarium.stepEvent()), en),
    ).toBeNull();
  });

  it.each([
    ['English', en],
    ['Chinese', zh],
  ])('announces the effect of each keyboard shortcut, in %s', (_, words) => {
    const raftarium = runWithLeader();
    const { aloud, view, top, tabs, modes } = words;
    const changes: readonly (readonly [() => void, string])[] = [
      [() => raftarium.setSpeed(1), aloud.speed('1')],
      [() => raftarium.showView('space-time'), `${view.names['space-time']}.`],
      [() => raftarium.selectTab('inspect'), `${tabs.inspect}.`],
      [() => raftarium.selectTab('story'), `${tabs.story}.`],
      [() => raftarium.setTool({ name: 'by-hand' }), aloud.state(modes['by-hand'], true)],
      [() => raftarium.exit(), aloud.state(modes['by-hand'], false)],
      [() => raftarium.setPresenting(true), aloud.state(top.present, true)],
      [
        () => raftarium.updatePreferences({ skipQuiet: false }),
        aloud.state(aloud.skipQuiet, false),
      ],
      [() => raftarium.setTimeWindow([0, 100]), aloud.timeline('0', '100')],
      [() => raftarium.play(), aloud.playing],
    ];
    for (const [action, sentence] of changes) {
      const states = statesAround(raftarium, action);
      expect([
        ...describeShortcutEffects(...states, words),
        ...describeViewAndModeChanges(...states, words),
      ]).toEqual([sentence]);
    }
  });
});

it('A step is announced with its verdict and the compared values', () => {
  const raftarium = scenarioAt('stale-candidate', 70);
  const [now, before] = statesAround(raftarium, () => raftarium.stepOver(1));
  const [verdict] = verdictsOf(now.beat!);
  const text = describeMomentChange(now, before, en);
  expect(text).toContain(formatPhrase(en.verdicts, verdict!.phrase));
  expect(text).toContain(formatPhrase(en.verdicts, verdict!.compared!));
});
