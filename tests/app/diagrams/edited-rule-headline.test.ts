import { expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, timeOut, write } from '../../support/short-runs.js';

it('names a new write although an edited rule holds back an earlier commit', () => {
  const edits = { commit: 'count(matchIndex[i] ≥ N) ≥ n and log[N].term = currentTerm' };
  const page = createRaftarium({ seed: 1, edits }, returningVisitorPreferences);
  for (const command of [crash('S3'), timeOut('S1'), write(1)]) {
    page.dispatch(command);
    page.seekBy(70);
  }
  page.dispatch(write(2));
  const { title, why } = currentHeadline(page.store.getState(), en);
  expect(page.playhead().moment.deviations.current).not.toBeNull();
  expect(title).toMatch(/S1 stores .* at index 2/);
  expect(why).toMatch(/commit/);
});
