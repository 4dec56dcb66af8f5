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

interface ClipEnds {
  readonly last: string;
  readonly description: string;
}

/** Plays the clip from a time to the playhead, and describes it by the headlines of its frames. */
function playClip(page: Raftarium, from: number): ClipEnds {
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
  const ends = [titles[0]!, titles.at(-1)!] as const;
  return {
    last: ends[1],
    description: words.export.clip.between(quoted(ends[0]), quoted(ends[1])),
  };
}

/** Returns the page's headline, and what Share says about the clip from a time to the playhead. */
const promiseOf = (page: Raftarium, from: number): ClipEnds => ({
  last: titleOf(page),
  description: describeClipRange(
    page,
    { from, to: page.playhead().time, speed: 1 / 20 },
    words.export.clip,
    words.page,
  ),
});

it('A clip ends with the headline of the step at which the user has paused', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.seekBy(500);
  page.dispatch({ do: 'kill', node: findLeader(page.playhead().moment.world)!.id });
  for (let step = 0; step < 4; step++) {
    page.stepOver(1);
    expect(playClip(page, 490)).toEqual(promiseOf(page, 490));
  }
});

it('A clip of a scenario begins and ends with the texts of its stops', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(page, 'leader-crash');
  const [, first, second] = activeStops(page.store.getState());
  page.goToStop(second!);
  expect(playClip(page, first!.at)).toEqual(promiseOf(page, first!.at));
});
