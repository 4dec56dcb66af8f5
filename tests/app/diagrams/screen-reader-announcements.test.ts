import { describe, expect, it } from 'vitest';
import { en as enPage } from '../../../src/i18n/en/words.js';
import { announcementWords } from '../../../src/i18n/catalogs/screen-reader-announcements.js';
import { zh as zhPage } from '../../../src/i18n/zh/words.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../src/app/store/state/playback-speeds.js';
import type { AppState } from '../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import {
  describeShortcutEffects,
  describeViewAndModeChanges,
  describeMomentChange,
  describeNewHeadline,
  describeNewClientReply,
} from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { describeSelectionChange } from '../../../src/app/diagrams/stage/selection-announcement.js';
import { describeCountdown } from '../../../src/app/diagrams/stage/screen-reader-lists.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const en = { ...enPage, aloud: announcementWords.en };
const zh = { ...zhPage, aloud: announcementWords.zh };
import { EPISODE_RUNS, startEpisode } from '../../support/episode-runs.js';
import { openingPattern, outcomePattern } from '../../support/words.js';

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
  ])('announces every user action while the run is %s', (_, plays) => {
    const raftarium = runWithLeader();
    if (plays) raftarium.play();
    const announced = USER_COMMANDS.map((command) => {
      const [now, before] = statesAround(raftarium, () => raftarium.dispatch(command));
      return describeMomentChange(now, before, en);
    });
    expect(announced).not.toContain(null);
    expect(announced.filter((text, i) => text === announced[i - 1])).toEqual([]);
  });

  it.each(['write', 'election', 'split vote', 'healing'] as const)(
    'announces each later headline of a %s once, with its reason',
    { tags: 'slow' },
    (name) => {
      const { raftarium, reader } = startEpisode(EPISODE_RUNS[name], en);
      const heard: (string | null)[] = [];
      raftarium.store.subscribe((now, before) => heard.push(describeNewHeadline(before, now, en)));
      reader.watch(40_000);
      const shown = reader.texts.filter(({ place, from }) => place !== 'verdict' && from > 0);
      expect(shown.length).toBeGreaterThan(1);
      expect(heard.filter(Boolean).join(' ')).toBe(shown.map(({ text }) => text).join(' '));
    },
  );

  it('announces the question that an action opens, in place of the action', () => {
    const { raftarium } = startEpisode({ actions: [] }, en);
    const states = statesAround(raftarium, () => raftarium.dispatch({ do: 'kill', node: 'S3' }));
    expect(describeMomentChange(...states, en)).toMatch(openingPattern('who-takes-over'));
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
    const [split, start] = statesAround(raftarium, () => raftarium.seekBy(170));
    expect(describeMomentChange(split, start, en)).toMatch(outcomePattern('split'));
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
    expect(describeNewClientReply(before, now, en)).toMatch(/z ?= ?9/);
  });

  it('does not announce a scenario’s planned command as a user action', () => {
    const agenda = [{ at: 50, command: { do: 'partition', groups: [['S3']] } }] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 3, agenda }, returningVisitorPreferences);
    raftarium.updatePreferences({ skipQuiet: false });
    raftarium.play();
    const [now, before] = statesAround(raftarium, () =>
      raftarium.tick(51 / DEFAULT_PLAYBACK_SPEED, 1000),
    );
    expect(now.moment.world.event.kind).toBe('command');
    expect(describeMomentChange(now, before, en)).toBeNull();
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
    const { aloud, view, top, tabs, modes, sheets } = words;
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
      [() => raftarium.toggleSheet('lessons'), aloud.opened(sheets.lessons)],
      [() => raftarium.toggleSheet('class'), aloud.opened(sheets.class)],
      [() => raftarium.exit(), aloud.closed(sheets.class)],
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

it('A refused vote is announced with the values that the voter compared', () => {
  const raftarium = scenarioAt('stale-candidate', 70);
  const [now, before] = statesAround(raftarium, () => raftarium.stepOver(1));
  const { why } = currentHeadline(now, en);
  expect(why).toMatch(/\d.*\d/);
  expect(describeMomentChange(now, before, en)).toContain(why);
});
