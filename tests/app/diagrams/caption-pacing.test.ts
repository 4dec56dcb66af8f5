import { describe, expect, it } from 'vitest';
import { en } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import type { SCENARIO_NAMES } from '../../../src/teaching/scenarios/scenario-names.js';
import { openRunDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { headlineHeldForReading } from '../../../src/app/diagrams/headline/caption-pacing.js';
import {
  notableFactsOf,
  pausedHeadline,
} from '../../../src/app/diagrams/headline/headline-content.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { factPattern, outcomePattern, situationPattern } from '../../support/words.js';

const FRAME_MS = 50;

/** A caption of a playing run, and the real time for which it was there, in ms. */
interface ShownCaption {
  readonly text: string;
  readonly ms: number;
}

/** Plays a run for some real time, and collects the captions that have given way to another. */
function collectCaptions(
  raftarium: Raftarium,
  words: typeof en,
  ms: number,
): readonly ShownCaption[] {
  const shown: ShownCaption[] = [];
  let [text, since] = ['', 0];
  raftarium.play();
  for (let now = 0; now < ms && raftarium.store.getState().playing; now += FRAME_MS) {
    const { title, why = '' } = headlineHeldForReading(raftarium, words);
    const next = `${title} ${why}`.trim();
    if (next !== text) {
      if (text !== '') shown.push({ text, ms: now - since });
      [text, since] = [next, now];
    }
    raftarium.tick(FRAME_MS, now);
  }
  return shown;
}

function openScenario(name: (typeof SCENARIO_NAMES)[number]): Raftarium {
  const raftarium = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences, false);
  openRunDocument(raftarium, loadScenario(name));
  return raftarium;
}

const isAboutWrite = ({ text }: ShownCaption) =>
  factPattern('stores-command').test(text) || factPattern('commits').test(text);

describe('The captions of a playing run', () => {
  it.each([
    ['English', en, (text: string) => text.split(/\s+/).length],
    ['Chinese', zh, (text: string) => (text.match(/\p{Script=Han}/gu) ?? []).length / 2],
  ])('stay long enough to be read if nothing outdates them, in %s', (_, words, count) => {
    const agenda = [{ at: 600, command: { do: 'kill', node: 'S1' } }] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 3, agenda }, returningVisitorPreferences);
    raftarium.seekBy(600);
    const [crash] = collectCaptions(raftarium, words, 15_000);
    expect(crash?.text).toContain('commitIndex');
    expect(crash?.ms).toBeGreaterThan(250 * count(crash?.text ?? ''));
  });

  it('do not flash up for writes that follow each other quickly', () => {
    const captions = collectCaptions(openScenario('with-snapshots'), en, 40_000).slice(1);
    expect(captions.length).toBeGreaterThan(3);
    expect(captions.filter((caption) => isAboutWrite(caption) && caption.ms < 900)).toEqual([]);
  });

  it('name what a scenario is about, and explain it', () => {
    const shownText = collectCaptions(openScenario('leader-crash'), en, 30_000).map(
      ({ text }) => text,
    );
    for (const key of ['crashes', 'starts-election', 'wins', 'is-majority'] as const)
      expect(shownText).toContainEqual(expect.stringMatching(factPattern(key)));
  });

  it('report a split vote, although it is not an event', () => {
    const shownText = collectCaptions(openScenario('split-vote'), en, 15_000).map(
      ({ text }) => text,
    );
    expect(shownText.filter((text) => text.search(situationPattern('split')) === 0)).not.toEqual(
      [],
    );
  });

  it('report a partition, but not the election before the scenario’s start', () => {
    const shownText = collectCaptions(openScenario('partition'), en, 12_000)
      .slice(0, 2)
      .map(({ text }) => text);
    expect(shownText).not.toContainEqual(expect.stringMatching(factPattern('wins')));
    expect(shownText).toContainEqual(expect.stringMatching(/S1.*S2.*S3.*S4.*S5/));
  });

  it('are replaced on pausing when their candidate has become leader', () => {
    const raftarium = openScenario('leader-crash');
    const title = () => headlineHeldForReading(raftarium, en).title;
    let now = 0;
    const tickUntil = (holds: () => boolean) => {
      while (!holds() && now < 60_000) raftarium.tick(16, (now += 16));
      expect(holds()).toBe(true);
    };
    raftarium.play();
    tickUntil(() => factPattern('starts-election').test(title()));
    tickUntil(() => raftarium.playhead().moment.world.event.facts[0]?.kind === 'heartbeat-sent');
    raftarium.pause();
    expect(title()).toMatch(outcomePattern('took-over'));
  });

  it('are never left over from seconds ago at the highest speed', () => {
    // One crash just before a frame, and one just after the next.
    const agenda = [
      { at: 3000, command: { do: 'kill', node: 'S1' } },
      { at: 6020, command: { do: 'kill', node: 'S2' } },
    ] as const;
    const raftarium = createRaftarium({ seed: 1, nodes: 5, agenda }, returningVisitorPreferences);
    raftarium.setSpeed(20);
    const next = () => {
      raftarium.seekBy(3000);
      raftarium.play();
      return headlineHeldForReading(raftarium, en).title;
    };
    expect(next()).toMatch(factPattern('crashes'));
    expect(next()).not.toMatch(factPattern('crashes', { node: 'S1' }));
  });

  it('change immediately after each user action', () => {
    const raftarium = openScenario('replication');
    const shownText = () => headlineHeldForReading(raftarium, en).title;
    raftarium.play();
    for (let now = 0; now < 1000; now += FRAME_MS) raftarium.tick(FRAME_MS, now);
    shownText();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(shownText()).toMatch(factPattern('you-crashed', { node: 'S1' }));
    raftarium.sendClientRequest('SET y = 2');
    expect(shownText()).toMatch(factPattern('stores-command', { node: 'S3' }));
  });

  it('stay with their full explanation on pausing, until the next step', () => {
    const raftarium = openScenario('replication');
    const { store } = raftarium;
    raftarium.play();
    const isRoutine = () => notableFactsOf(raftarium.playhead().moment).length === 0;
    let now = 0;
    const headline = () => headlineHeldForReading(raftarium, en);
    while (!factPattern('commits').test(headline().title) || !isRoutine())
      raftarium.tick(16, (now += 16));
    const { title } = headline();
    raftarium.pause();
    expect(headline()).toMatchObject({ title, section: '§5.4.2' });
    raftarium.stepOver(1);
    expect(headline()).toEqual(pausedHeadline(store.getState(), en));
  });
});
