import { expect, it } from 'vitest';
import { planStartup, type StartupPlan, type Visit } from '../../../src/app/shell/startup-rules.js';
import { parseUrlOptions } from '../../../src/app/store/state/url-options.js';

const planFor = (search: string, visit: Partial<Visit>) =>
  planStartup({
    options: parseUrlOptions(search),
    choosesParts: search.includes('parts='),
    isEmbedded: false,
    isNewcomer: true,
    hasRunInUrl: false,
    hasRunToOpen: false,
    wasPresenting: false,
    prefersReducedMotion: false,
    ...visit,
  });

const playback = (openedRun: string, defaultRun = openedRun) => ({
  playback: { openedRun, defaultRun },
});

const FIRST_VISIT: StartupPlan = {
  greets: true,
  offersFirstLesson: true,
  presenting: false,
  embedding: 'none',
  savesSettings: true,
  lingersAtStops: true,
  pausesAtEnd: true,
  playback: { openedRun: 'keep', defaultRun: 'play' },
};
const NO_GREETING = { greets: false };
const AWAY_FROM_HOME = { greets: false, offersFirstLesson: false };
const PRESENTING = { ...AWAY_FROM_HOME, presenting: true, ...playback('keep') };
const IN_FRAME = {
  ...AWAY_FROM_HOME,
  embedding: 'frame',
  savesSettings: false,
  pausesAtEnd: false,
  ...playback('pause'),
};

it.each<[visit: string, search: string, facts: Partial<Visit>, differences: object]>([
  ['a first visit', '', {}, {}],
  ['a first visit with a language and a theme', '?lang=zh&theme=dark', {}, {}],
  ['a returning visitor', '', { isNewcomer: false }, NO_GREETING],
  ['a reload of the home page', '', { hasRunToOpen: true }, NO_GREETING],
  ['a link to a run', '', { hasRunInUrl: true, hasRunToOpen: true }, AWAY_FROM_HOME],
  ['an address with a speed', '?speed=1/20', {}, AWAY_FROM_HOME],
  ['an address that plays', '?play=yes', {}, { ...AWAY_FROM_HOME, ...playback('play') }],
  ['an address that pauses', '?play=no', {}, { ...AWAY_FROM_HOME, ...playback('pause') }],
  ['reduced motion', '', { prefersReducedMotion: true }, playback('keep')],
  [
    'reduced motion and an address that plays',
    '?play=yes',
    { prefersReducedMotion: true },
    { ...AWAY_FROM_HOME, ...playback('keep') },
  ],
  ['an address that presents', '?present=yes', {}, PRESENTING],
  ['a reload while presenting', '', { wasPresenting: true }, PRESENTING],
  ['a reload at an address that does not present', '?present=no', { wasPresenting: true }, {}],
  ['an address without a headline', '?parts=stage', {}, { ...AWAY_FROM_HOME, embedding: 'parts' }],
  ['a frame', '', { isEmbedded: true }, IN_FRAME],
  ['a frame in a tab that was presenting', '', { isEmbedded: true, wasPresenting: true }, IN_FRAME],
  ['a frame that plays', '?play=yes', { isEmbedded: true }, { ...IN_FRAME, ...playback('play') }],
  [
    'a frame with a headline',
    '?parts=sentence',
    { isEmbedded: true },
    { ...IN_FRAME, embedding: 'parts' },
  ],
  [
    'a frame without a headline',
    '?parts=stage',
    { isEmbedded: true },
    { ...IN_FRAME, embedding: 'parts', lingersAtStops: false },
  ],
])('plans the start for %s', (_, search, facts, differences) => {
  expect(planFor(search, facts)).toEqual({ ...FIRST_VISIT, ...differences });
});
