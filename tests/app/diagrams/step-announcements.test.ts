// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { startScreenReaderNarration } from '../../../src/app/shell/screen-reader-narration.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { createAnnouncer } from '../../../src/app/ui/screen-reader-announcer.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { loadedWords, loadLanguage, type Language } from '../../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const STEPS = 70;

/** What a user does between the steps. Each seed starts at another place in this list. */
const COMMANDS: readonly SimulationCommand[] = [
  { do: 'kill', node: 'S1' },
  { do: 'time-out', node: 'S2' },
  { do: 'restart', node: 'S1' },
  { do: 'partition', groups: [['S3']] },
  { do: 'time-out', node: 'S3' },
  { do: 'heal-all' },
];

interface HeardStep {
  readonly heard: string;
  readonly title: string;
  readonly why: string;
}

/** Steps through a run with writes and faults, and returns what the live region says after each step. */
async function listenToSteps(seed: number, language: Language): Promise<readonly HeardStep[]> {
  await loadLanguage(language);
  const words = loadedWords(language);
  const origin = { seed, nodes: seed % 2 === 0 ? 3 : 5 };
  const raftarium = createRaftarium(origin, { ...returningVisitorPreferences, language });
  const announcer = createAnnouncer();
  const spoken: string[] = [];
  announcer.setOutput((text) => spoken.push(text));
  startScreenReaderNarration(raftarium, announcer);
  return Array.from({ length: STEPS }, (_, i) => {
    if (i % 9 === 8) raftarium.sendClientRequest(`SET x = ${i}`);
    if (i % 13 === 12) raftarium.dispatch(COMMANDS[(seed + i) % COMMANDS.length]!);
    vi.runAllTimers();
    spoken.length = 0;
    raftarium.stepOver(1);
    vi.runAllTimers();
    const { title, why = '' } = currentHeadline(raftarium.store.getState(), words);
    return { heard: spoken.join(' '), title, why };
  });
}

/** The sentences of a text. A label before a colon, such as the time, is a part of its own. */
const partsOf = (text: string): readonly string[] =>
  text.split(/[.:?] |[.?]$|[。：？]\s*/).filter((part) => part !== '');

describe.each(['en', 'zh'] as const)('In %s, each step', (language) => {
  beforeEach(() => {
    vi.useFakeTimers();
    vi.stubGlobal('window', { addEventListener: () => {} });
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  it('announces the time, its headline and then its reason, and nothing twice', async () => {
    for (let seed = 1; seed <= 20; seed++) {
      for (const { heard, title, why } of await listenToSteps(seed, language)) {
        const [time, ...parts] = partsOf(heard);
        const shown = [...partsOf(title), ...partsOf(why)];
        expect(time).toMatch(/^[\d,]+ (?:ms|毫秒)$/);
        expect(parts.slice(0, shown.length)).toEqual(shown);
        expect(parts).toEqual([...new Set(parts)]);
        expect(heard).not.toMatch(/[.。]{2}|\p{sc=Han}\./u);
      }
    }
  });
});
