// @module-tag slow
import { expect, it } from 'vitest';
import { shownHeadlineOf } from '../../../../../src/app/features/course/scenarios/shown-headline.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import {
  clipFrames,
  withStillEnds,
} from '../../../../../src/app/features/sharing/export/clip-timing.js';
import { describeClipRange } from '../../../../../src/app/features/sharing/export/describe-clip-range.js';
import { copyRun, showClipFrame } from '../../../../../src/app/features/sharing/export/run-copy.js';
import { activeStops } from '../../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { axisOf } from '../../../../../src/core/history/run-axis.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { words } from '../../../../support/words.js';

const titleOf = ({ store }: Raftarium): string =>
  shownHeadlineOf(store.getState(), words.page).title;
const quoted = (title: string): string => `“${title.replace(/\.$/, '')}”`;

/** Plays the clip from a time to the playhead. It must end with the page's headline, and have the ends that Share names. */
function expectPromisedEnds(page: Raftarium, from: number): void {
  const range = { from, to: page.playhead().time, speed: 1 / 20 };
  const options = { subject: 'all', language: 'en', theme: 'light' } as const;
  const copy = copyRun(page, options);
  const frames = withStillEnds(
    clipFrames(page, range, 5, options),
    axisOf(page.branch()),
    range,
    5,
  );
  const titles = frames.map((frame) => {
    showClipFrame(copy, frame);
    return titleOf(copy);
  });
  expect(titles.at(-1)).toBe(titleOf(page));
  expect(describeClipRange(page, [from, range.to], words.export.clip, words.page)).toBe(
    words.export.clip.between(quoted(titles[0]!), quoted(titles.at(-1)!)),
  );
}

it('A clip ends with the headline of the step at which the user has paused', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.seekBy(500);
  page.dispatch({ do: 'kill', node: findLeader(page.playhead().moment.world)!.id });
  for (let step = 0; step < 4; step++) {
    page.stepOver(1);
    expectPromisedEnds(page, 490);
  }
});

it('A clip of a scenario begins and ends with the texts of its stops', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(page, 'leader-crash');
  const [, first, second] = activeStops(page.store.getState());
  page.goToStop(second!);
  expectPromisedEnds(page, first!.at);
});
