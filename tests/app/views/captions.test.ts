import { describe, expect, it } from 'vitest';
import { en } from '../../../src/i18n/en/messages.js';
import { zh } from '../../../src/i18n/zh/messages.js';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';
import { scenarioNames } from '../../../src/teaching/scenarios/names.js';
import { openDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { captionOf } from '../../../src/app/diagrams/headline/captions.js';
import { newsOf, sayingAt } from '../../../src/app/diagrams/headline/paused-headline.js';
import { preferences } from '../../support/preferences.js';
import { caption, situation } from '../../support/words.js';

const FRAME = 50;

/** A caption of a playing run, and the real time for which it was there, in ms. */
interface Shown {
  readonly text: string;
  readonly ms: number;
}

/** Plays a run for some real time, and collects the captions that have given way to another. */
function captionsOf(raftarium: Raftarium, words: typeof en, ms: number): readonly Shown[] {
  const shown: Shown[] = [];
  let [text, since] = ['', 0];
  raftarium.play();
  for (let now = 0; now < ms && raftarium.store.getState().playing; now += FRAME) {
    const { title, why = '' } = captionOf(raftarium, words);
    const next = `${title} ${why}`.trim();
    if (next !== text) {
      if (text !== '') shown.push({ text, ms: now - since });
      [text, since] = [next, now];
    }
    raftarium.tick(FRAME, now);
  }
  return shown;
}

function opened(name: (typeof scenarioNames)[number]): Raftarium {
  const raftarium = createRaftarium({ seed: 1, nodes: 3 }, preferences, false);
  openDocument(raftarium, scenarioCalled(name));
  return raftarium;
}

describe('The captions of a playing run', () => {
  it.each([
    ['English', en, (text: string) => text.split(/\s+/).length],
    ['Chinese', zh, (text: string) => (text.match(/\p{Script=Han}/gu) ?? []).length / 2],
  ])('stay long enough to be read at each scenario’s own speed, in %s', (_, words, count) => {
    const all = scenarioNames
      .filter((_name, i) => i % 4 === (words === en ? 1 : 3))
      .flatMap((name) => captionsOf(opened(name), words, 30_000));
    expect(all.length).toBeGreaterThan(80);
    expect(all.filter(({ text, ms }) => ms < 250 * count(text))).toEqual([]);
  });

  it('name what a scenario is about, and explain it if there is time', () => {
    const told = captionsOf(opened('leader-crash'), en, 30_000).map(({ text }) => text);
    for (const key of ['crashes', 'starts-election', 'wins', 'is-majority'] as const)
      expect(told).toContainEqual(expect.stringMatching(caption(key)));
  });

  it('report a split vote, although it is not an event', () => {
    const told = captionsOf(opened('split-vote'), en, 15_000).map(({ text }) => text);
    expect(told.filter((text) => text.search(situation('split')) === 0)).not.toEqual([]);
  });

  it('report a partition, but not the election before the scenario’s start', () => {
    const told = captionsOf(opened('partition'), en, 12_000)
      .slice(0, 2)
      .map(({ text }) => text);
    expect(told).not.toContainEqual(expect.stringMatching(caption('wins')));
    expect(told).toContainEqual(expect.stringMatching(/S1.*S2.*S3.*S4.*S5/));
  });

  it('are replaced on pausing when their candidate has become leader', () => {
    const raftarium = opened('leader-crash');
    const title = () => captionOf(raftarium, en).title;
    let now = 0;
    const tickUntil = (holds: () => boolean) => {
      while (!holds() && now < 60_000) raftarium.tick(16, (now += 16));
      expect(holds()).toBe(true);
    };
    raftarium.play();
    tickUntil(() => caption('starts-election').test(title()));
    tickUntil(() => raftarium.playhead().moment.world.event.facts[0]?.kind === 'heartbeat-sent');
    raftarium.pause();
    expect(title()).toMatch(situation('is-leading'));
  });

  it('are never left over from seconds ago at the highest speed', () => {
    // One crash just before a frame, and one just after the next.
    const agenda = [
      { at: 3000, command: { do: 'kill', node: 'S1' } },
      { at: 6020, command: { do: 'kill', node: 'S2' } },
    ] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 5, agenda }, preferences);
    raftarium.setSpeed(20);
    const next = () => {
      raftarium.moveBy(3000);
      raftarium.play();
      return captionOf(raftarium, en).title;
    };
    expect(next()).toMatch(caption('crashes'));
    expect(next()).toMatch(situation('is-leading'));
  });

  it('change immediately after each user action', () => {
    const raftarium = opened('replication');
    const told = () => captionOf(raftarium, en).title;
    raftarium.play();
    for (let now = 0; now < 1000; now += FRAME) raftarium.tick(FRAME, now);
    told();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(told()).toMatch(caption('you-crashed', { node: 'S1' }));
    raftarium.request('SET y = 2');
    expect(told()).toMatch(caption('stores-command', { node: 'S3' }));
  });

  it('stay with their full explanation on pausing, until the next step', () => {
    const raftarium = opened('replication');
    const { store } = raftarium;
    raftarium.play();
    const isRoutine = () => newsOf(raftarium.playhead().moment).length === 0;
    let now = 0;
    const tell = () => captionOf(raftarium, en);
    while (!caption('commits').test(tell().title) || !isRoutine()) raftarium.tick(16, (now += 16));
    const { title } = tell();
    raftarium.pause();
    expect(tell()).toMatchObject({ title, section: '§5.4.2' });
    raftarium.stepOver(1);
    expect(tell()).toEqual(sayingAt(store.getState(), en));
  });
});
