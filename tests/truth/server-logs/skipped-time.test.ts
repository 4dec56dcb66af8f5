/* Checks the headline of a step across a pause in a server's log file against the times in that file. */
import { expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { openTraceFiles } from '../../../src/app/store/runs/open-traces.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { stepThrough } from '../../support/talks.js';
import { parseTraceTexts } from '../../support/traces.js';
import { CLUSTERS } from './excerpts.js';

/** Checks each step that skips time, and a step back from inside that time. Returns the number of skips. */
async function checkSkips(files: readonly string[]): Promise<number> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const named = files.map((text, i) => ({ name: `${i}.log`, text }));
  expect(await openTraceFiles(page, named)).toEqual([]);
  const { steps } = parseTraceTexts(...files).recordings[0]!;
  // The run starts 1 ms before the first line, and the headline counts whole ms.
  const times = steps.map(({ at }) => Math.floor(at - steps[0]!.at + 1));
  /** Checks the latest step if it has skipped time, and returns the middle of that time. */
  function checkSkip(direction: 1 | -1): number | null {
    const state = page.store.getState();
    if (state.recap?.kind !== 'fold') return null;
    const { ms } = state.recap.skipped;
    const from = page.playhead().time - (direction === 1 ? ms : 0);
    expect(currentHeadline(state, en).title).toBe(en.headline.quiet.unlogged(en.duration(ms)));
    expect(times.filter((at) => from < at && at <= from + ms)).toEqual([]);
    return from + ms / 2;
  }
  const middles = stepThrough(page, () => checkSkip(1)).filter((at) => at !== null);
  for (const middle of middles) {
    page.seekBy(middle - page.playhead().time);
    page.stepOver(-1);
    checkSkip(-1);
  }
  return middles.length;
}

it('says that no step is recorded only between a server’s repeated elections', async () => {
  const lines = [1, 2, 3, 4, 5].map(
    (n) => `10:00:${n}0 I | raft: aa became candidate at term ${n}`,
  );
  expect(await checkSkips([lines.join('\n')])).toBe(4);
});

it.each([0, 1])(
  'skips no recorded step in the logs of real cluster %i',
  { tags: 'slow' },
  async (i) => {
    expect(await checkSkips(CLUSTERS[i]!)).toBeGreaterThan(0);
  },
);
