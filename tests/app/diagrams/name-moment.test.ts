import { expect, it } from 'vitest';
import { nameMoment } from '../../../src/app/diagrams/headline/name-moment.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

it('Moments that share one millisecond are named by what happened, and a batch as a whole', () => {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  const { exchanges } = page.playhead().moment.world;
  page.dispatchAll(exchanges.map(({ id }) => ({ do: 'deliver', exchange: id })));
  const nameAt = (events: number, time = 0) =>
    nameMoment(page.run(), page.branch().id, { at: time, events }, en);
  expect(nameAt(0)).toBe('the start');
  expect(nameAt(1)).toMatch(/^“S1 .*election.*”$/);
  expect(nameAt(3)).toMatch(/^“S2 and S3 .*vote for S1.*”$/);
  expect(nameAt(9, 40)).toBe('40 ms');
});
