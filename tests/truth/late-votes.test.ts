import { describe, expect, it } from 'vitest';
import { createRaftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { readHeadlines } from './one-account/views.js';
import { RARE_RUNS } from './rare-runs.js';

describe.each(['playing', 'stepping'] as const)('While %s, the headline', (view) => {
  it.each([
    ['fast clock', 160, 'A vote takes up to 80 ms, but S1’s fast clock may allow only 38 ms.'],
    ['slow link', 260, 'S2’s link to S1 is slow, so a vote takes up to 425 ms'],
  ])('names the %s that makes elections fail', (name, ms, sentence) => {
    const { agenda = [], ...origin } = RARE_RUNS[name]!;
    const page = createRaftarium(origin, returningVisitorPreferences);
    for (const { command } of agenda) page.dispatch(command);
    page.seekBy(ms);
    const headlines = readHeadlines(page, view, page.playhead().moment.world.events);
    expect(headlines.map(({ text }) => text).join('\n')).toContain(sentence);
  });
});
