import { describe, expect, it } from 'vitest';
import { en as enPage } from '../../../src/i18n/en/messages.js';
import { hintWords } from '../../../src/i18n/catalogs/hints.js';
import { zh as zhPage } from '../../../src/i18n/zh/messages.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { DEFAULT_SPEED } from '../../../src/app/store/speeds.js';
import type { State } from '../../../src/app/store/state.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import {
  changesOf,
  modesOf,
  momentOf,
  newsSince,
  selectionOf,
} from '../../../src/app/diagrams/headline/announcements.js';
import { preferences } from '../../support/preferences.js';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';

const en = { ...enPage, aloud: hintWords.en };
const zh = { ...zhPage, aloud: hintWords.zh };
import { caption, situation } from '../../support/words.js';

/** A run with a leader. */
function opened(): Raftarium {
  const raftarium = createRaftarium({ seed: 1, nodes: 3 }, preferences);
  raftarium.moveBy(300);
  return raftarium;
}

/** The states before and after an action. */
function change({ store }: Raftarium, act: () => void): readonly [now: State, before: State] {
  const before = store.getState();
  act();
  return [store.getState(), before];
}

const ACTS: readonly Command[] = [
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
    const raftarium = opened();
    if (plays) raftarium.play();
    const told = ACTS.map((command) => {
      const [now, before] = change(raftarium, () => raftarium.dispatch(command));
      // It is not told again as news.
      expect(newsSince(before, now, en)).toEqual([]);
      return momentOf(now, before, en);
    });
    expect(told).not.toContain(null);
    expect(new Set(told).size).toBe(ACTS.length);
  });

  it('announces the same events however often the page is updated', () => {
    const raftarium = createRaftarium({ seed: 1, nodes: 3 }, preferences);
    const start = raftarium.store.getState();
    raftarium.moveBy(150);
    const between = raftarium.store.getState();
    raftarium.moveBy(150);
    const end = raftarium.store.getState();
    const whole = newsSince(start, end, en);
    expect(whole.map(({ text }) => text)).toContainEqual(expect.stringMatching(/leads term 1/));
    expect([...newsSince(start, between, en), ...newsSince(between, end, en)]).toEqual(whole);
  });

  it('announces a split vote', () => {
    const raftarium = createRaftarium(scenarioCalled('split-vote').run.origin, preferences);
    const [split, start] = change(raftarium, () => raftarium.moveBy(150));
    expect(newsSince(start, split, en).at(-1)?.text).toMatch(situation('split'));
  });

  it('announces the reply to the user’s own request', () => {
    const raftarium = createRaftarium(scenarioCalled('split-vote').run.origin, preferences);
    raftarium.moveBy(450);
    raftarium.request('SET z = 9');
    raftarium.play();
    const [now, before] = change(raftarium, () => raftarium.tick(60 / DEFAULT_SPEED, 1000));
    expect(newsSince(before, now, en).at(-1)?.text).toMatch(/z ?= ?9/);
  });

  it('says why a leader does not commit an entry that a majority has', () => {
    const raftarium = createRaftarium(scenarioCalled('figure-8').run.origin, preferences);
    const [now, before] = change(raftarium, () => raftarium.moveBy(470));
    expect(newsSince(before, now, en).map(({ text }) => text)).toContainEqual(
      expect.stringMatching(caption('from-earlier-term')),
    );
  });

  it('announces a scenario’s planned command as an event, not as a user action', () => {
    const agenda = [{ at: 50, command: { do: 'partition', groups: [['S3']] } }] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 3, agenda }, preferences);
    raftarium.prefer({ skipQuiet: false });
    raftarium.play();
    const [now, before] = change(raftarium, () => raftarium.tick(51 / DEFAULT_SPEED, 1000));
    expect(now.moment.world.event.kind).toBe('command');
    expect(momentOf(now, before, en)).toBeNull();
    expect(newsSince(before, now, en)).toHaveLength(1);
  });

  it('names a selected node, link or message, but not again when it changes', () => {
    const raftarium = opened();
    raftarium.request('SET x = 1');
    const [exchange] = raftarium.store.getState().moment.world.exchanges;
    if (exchange === undefined) throw new Error('no message is in flight');
    const told = [
      { kind: 'node', id: 'S1' } as const,
      { kind: 'link', from: 'S1', to: 'S2' } as const,
      { kind: 'message', exchange, over: false } as const,
    ].map((selection) => selectionOf(...change(raftarium, () => raftarium.select(selection)), en));
    expect(told).toEqual([
      expect.stringContaining('S1'),
      en.aloud.link('S1', 'S2', false),
      expect.stringContaining(exchange.to),
    ]);
    expect(selectionOf(...change(raftarium, () => raftarium.step()), en)).toBeNull();
  });

  it.each([
    ['English', en],
    ['Chinese', zh],
  ])('announces the effect of each keyboard shortcut, in %s', (_, words) => {
    const raftarium = opened();
    const { aloud, view, top } = words;
    const changes: readonly (readonly [() => void, string])[] = [
      [() => raftarium.setSpeed(1), aloud.speed('1')],
      [() => raftarium.show('space-time'), `${view.names['space-time']}.`],
      [() => raftarium.turnTo('state'), aloud.state(top.details, true)],
      [() => raftarium.turnTo('log'), aloud.state(top.details, false)],
      [() => raftarium.present(true), aloud.state(top.present, true)],
      [() => raftarium.prefer({ skipQuiet: false }), aloud.state(aloud.skipQuiet, false)],
      [() => raftarium.look([0, 100]), aloud.timeline('0', '100')],
      [() => raftarium.play(), aloud.playing],
    ];
    for (const [act, sentence] of changes) {
      const states = change(raftarium, act);
      expect([...changesOf(...states, words), ...modesOf(...states, words)]).toEqual([sentence]);
    }
  });
});
