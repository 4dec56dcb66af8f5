import { describe, expect, it } from 'vitest';
import { HeadlineTimer } from '../../../../src/app/store/playback/headline-timer.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { nextMoment } from '../../../../src/core/history/moment.js';
import type { Headline } from '../../../../src/i18n/phrases.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, playWithLeader } from '../../../support/short-runs.js';

const FRAME_MS = 20;
/** Its 20 characters take 900 ms to read, after 1,000 ms to notice it. */
const TITLE = 'S1 has just crashed.';

interface Example {
  readonly headline?: Headline;
  readonly nextTitle?: string;
  readonly state?: Partial<AppState>;
  /** The real ms for which an animation keeps the previous title on the page. */
  readonly animationMs?: number;
}

/** Returns the real ms for which the timer holds the event after a crash. */
function heldMs({
  headline = { title: TITLE },
  nextTitle = 'Next',
  state,
  animationMs = 0,
}: Example): number {
  const moment = playWithLeader([crash('S1')]);
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const timer = new HeadlineTimer(nextMoment, (shown) => {
    if (shown.isAnimatingHighlight) return { title: 'Previous' };
    return shown.moment === moment ? headline : { title: nextTitle };
  });
  for (let ms = 0; ; ms += FRAME_MS) {
    const isAnimatingHighlight = ms < animationMs;
    const now = { ...page.store.getState(), playing: true, moment, isAnimatingHighlight, ...state };
    if (!timer.holdsAfter(now, moment)) return ms;
    timer.count(now, moment, FRAME_MS);
  }
}

describe('The headline timer holds the next event', () => {
  it.each<[string, Example, number]>([
    ['until the title is read', {}, 1900],
    ['longer for a second line', { headline: { title: TITLE, why: TITLE } }, 2800],
    [
      'at most 2.5 s longer for a long one',
      { headline: { title: TITLE, why: TITLE.repeat(9) } },
      4400,
    ],
    ['from when the title is shown', { animationMs: 600 }, 2500],
    ['for less time at a higher speed', { state: { speed: 1 / 20 } }, 760],
    ['no longer at a lower speed', { state: { speed: 1 / 200 } }, 1900],
    ['not at all at a speed without pauses', { state: { speed: 1 / 10 } }, 0],
    ['not at all if that event keeps the title', { nextTitle: TITLE }, 0],
    ['not at all during the greeting', { state: { showsGreeting: true } }, 0],
  ])('%s', (_, example, ms) => {
    expect(heldMs(example)).toBe(ms);
  });
});
