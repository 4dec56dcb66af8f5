// @module-tag slow
import { describe, expect, it } from 'vitest';
import { startFirstVisitGreeting } from '../../../src/app/diagrams/headline/start-greeting.js';
import { GREETING_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { nextStop } from '../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import type { Words } from '../../../src/i18n/en/words.js';
import {
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import { EPISODE_RUNS, startEpisode, type EpisodeRun } from '../../support/episode-runs.js';
import { languages } from '../../support/languages.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { Reader, type ShownText } from '../../support/reader.js';

const MIN_READABLE_SHARE = 0.95;
const EPISODE_MS = 45_000;
const AT_STOP_MS = 5000;

function readScenario(name: ScenarioName, words: Words): Reader {
  const raftarium = scenarioAt(name);
  raftarium.updatePreferences({ language: words.language, skipQuiet: true });
  const reader = new Reader(raftarium, words);
  while (nextStop(raftarium.store.getState()) !== null) {
    reader.watch(AT_STOP_MS);
    raftarium.playToNextStop();
    reader.watch(Infinity, ({ playing }) => !playing);
  }
  return reader;
}

function readEpisode(run: EpisodeRun, words: Words): Reader {
  const { reader } = startEpisode(run, words);
  reader.watch(EPISODE_MS);
  return reader;
}

function readFirstVisit(words: Words): Reader {
  const preferences = { ...returningVisitorPreferences, language: words.language, skipQuiet: true };
  const raftarium = createRaftarium(GREETING_RUN_ORIGIN, preferences);
  startFirstVisitGreeting(raftarium);
  raftarium.play();
  const reader = new Reader(raftarium, words);
  reader.watch(EPISODE_MS);
  raftarium.dispatch({ do: 'kill', node: 'S3' });
  reader.watch(EPISODE_MS);
  return reader;
}

const countTexts = (readers: readonly Reader[], place: ShownText['place']) =>
  readers.flatMap(({ texts }) => texts).filter((text) => text.place === place).length;

describe.each(Object.values(languages))('At the default speed, in $language,', (words) => {
  it.each([
    ['all scenarios', () => SCENARIO_NAMES.map((name) => readScenario(name, words))],
    [
      'free play',
      () => [
        readFirstVisit(words),
        ...Object.values(EPISODE_RUNS).map((run) => readEpisode(run, words)),
      ],
    ],
  ])('the headlines and verdicts of %s can be read', (_, read) => {
    const readers = read();
    const shown = readers.flatMap(({ texts }) => texts);
    const missed = readers.flatMap((reader) => reader.missed);
    expect(1 - missed.length / shown.length).toBeGreaterThanOrEqual(MIN_READABLE_SHARE);
    // A silent page would pass too.
    expect(countTexts(readers, 'title')).toBeGreaterThan(1.5 * readers.length);
    expect(countTexts(readers, 'verdict')).toBeGreaterThan(1.5 * readers.length);
  });

  it('a write commits in about five seconds', () => {
    const { reader } = startEpisode(EPISODE_RUNS.write, words);
    const realMs = reader.watch(EPISODE_MS, ({ moment }) => moment.safety.committed.length === 3);
    expect(realMs).toBeLessThanOrEqual(5500);
  });
});
