import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { skippedByStep } from '../../../../src/app/store/state/app-state.js';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { clipFrames } from '../../../../src/app/features/sharing/export/clip-timing.js';
import { rangeOfLatestAction } from '../../../../src/app/features/sharing/export/range-of-latest-action.js';
import { foldsOf } from '../../../../src/app/store/playback/folds.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../../src/app/store/state/playback-speeds.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import { numberStops } from '../../../../src/teaching/story/scenario-outline.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { sampleSize } from '../../../support/sample-size.js';
import { crash, isolate, restart } from '../../../support/short-runs.js';
import {
  arbitraryTalk,
  FIVE_MINUTES,
  giveTalk,
  partitionTalk,
  playFramesUntil,
  README_TALK,
  stepThrough,
  watchingTimeOf,
  type Talk,
} from '../../../support/talks.js';
import {
  setLessonSteps,
  stepsFromUserActions,
} from '../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import {
  openLessonStep,
  performLessonAction,
} from '../../../../src/app/features/course/lesson/lesson-runner.js';

// A busy machine must not cut frames short.
beforeEach(() => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  return () => clock.mockRestore();
});

const stateOf = (page: Raftarium) => page.store.getState();
const kindsAt = (page: Raftarium) =>
  page.playhead().moment.world.event.facts.map(({ kind }) => kind);
const placeOf = (page: Raftarium) => [page.playhead().time, page.playhead().moment.world.events];

describe('After five minutes of heartbeats,', () => {
  it('three steps back cross the conclusion and reach the latest news', () => {
    const page = giveTalk(README_TALK);
    page.stepOver(-1);
    expect(skippedByStep(stateOf(page))?.ms).toBeGreaterThan(10_000);
    page.stepOver(-1);
    expect(currentHeadline(stateOf(page), en).title).toMatch(/^S3 has caught up/);
    page.stepOver(-1);
    expect(page.playhead().moment.world.event.facts).toContainEqual(
      expect.objectContaining({ kind: 'append-accepted', node: 'S3', stored: 1 }),
    );
  });

  it('a step forward moves by one round, and says that nothing will change', () => {
    const page = giveTalk(README_TALK);
    page.stepOver(1);
    const { time } = page.playhead();
    page.stepOver(1);
    // A round ends 20 to 50 ms after it begins.
    expect(Math.abs(page.playhead().time - time - 100)).toBeLessThanOrEqual(30);
    expect(currentHeadline(stateOf(page), en).why).toContain(en.headline.quiet.atRest);
  });

  it('three steps back also cross the rounds that were stepped through', () => {
    const page = giveTalk(README_TALK);
    for (let i = 0; i < 6; i++) page.stepOver(1);
    for (let i = 0; i < 3; i++) page.stepOver(-1);
    expect(page.playhead().time).toBeLessThan(3 * FIVE_MINUTES + 200);
  });

  it.each([{ skipQuiet: false }, { stepSize: 'event' }] as const)(
    'a step skips nothing with %o',
    (choice) => {
      const page = giveTalk(README_TALK);
      page.updatePreferences(choice);
      page.stepOver(-1);
      expect(page.playhead().time).toBeGreaterThanOrEqual(4 * FIVE_MINUTES - 100);
    },
  );

  it('the suggested clip holds the latest action and its outcome', () => {
    const page = giveTalk(README_TALK);
    const [from, to] = rangeOfLatestAction(stateOf(page), DEFAULT_PLAYBACK_SPEED)!;
    const [before, after] = [from, to].map((time) => page.run().atTime(0, time).world.servers[2]!);
    expect([before!.status, after!.node.commitIndex]).toEqual(['down', 2]);
    expect(to - from).toBeLessThan(250);
  });
});

it('The first two elections of a cut-off server get their steps, the third names the cycle, and one step passes the others', () => {
  const page = giveTalk({ ...README_TALK, actions: [isolate('S1')] });
  const steps = stepThrough(page, () => {
    return stateOf(page).recap?.kind ?? kindsAt(page)[0];
  });
  expect(steps.slice(steps.indexOf('partitioned'))).toEqual([
    'partitioned',
    'election-started',
    'message-lost',
    'election-started',
    'message-lost',
    'cycle',
    'fold',
  ]);
});

it('Steps back visit the same places as steps forward', { tags: 'slow' }, async () => {
  const property = fc.property(arbitraryTalk, fc.constantFrom(330, 1500), (talk, waitMs) => {
    const page = giveTalk(talk, waitMs);
    page.dispatch(crash('S1'));
    const places = stepThrough(page, () => placeOf(page));
    page.seekEnd();
    for (const place of places.toReversed()) {
      expect(placeOf(page)).toEqual(place);
      page.stepOver(-1);
    }
  });
  await fc.assert(property, { numRuns: sampleSize(6, 25) });
});

it('Waiting longer adds no steps, and no time to a replay', { tags: 'slow' }, async () => {
  const property = fc.property(arbitraryTalk, (talk) => {
    // A longer wait between actions would lead to another run, so only the last one grows.
    const [short, long] = [3000, FIVE_MINUTES].map((lastWait) => {
      const page = giveTalk(talk, 700);
      page.seekBy(lastWait);
      page.dispatch(restart('S1'));
      return { steps: stepThrough(page, () => null).length, ms: watchingTimeOf(page) };
    });
    expect(long!.steps).toBe(short!.steps);
    expect(long!.ms).toBeLessThan(short!.ms + 1000);
  });
  await fc.assert(property, { numRuns: sampleSize(6, 25) });
});

function watchingTimeAfterTalking({ origin, actions }: Talk, realMs: number): number {
  const page = createRaftarium(origin, returningVisitorPreferences);
  page.seekBy(400);
  for (const action of actions) {
    page.dispatch(action);
    page.play();
    playFramesUntil(page, (elapsed) => elapsed >= realMs);
  }
  // The elections after a heal take more than 15 seconds, and both runs must show their outcome.
  page.seekBy(1000);
  return watchingTimeOf(page);
}

it.each(
  Object.entries({
    'a crash, a write and a restart': README_TALK,
    'a leader in the minority': partitionTalk('S1', 'S2'),
    'two followers in the minority': partitionTalk('S4', 'S5'),
  }),
)(
  'Watching %s takes hardly longer with waits of five minutes than of 15 seconds',
  { tags: 'slow' },
  (_, talk) => {
    const [short, long] = [15_000, 300_000].map((ms) => watchingTimeAfterTalking(talk, ms));

    expect(long! / short!).toBeLessThanOrEqual(1.3);
  },
);

function openAtFold() {
  const page = giveTalk(README_TALK);
  const fold = foldsOf(stateOf(page))[0]!;
  page.seekTime(fold.from);
  return { page, fold };
}

describe('A recorded fold', () => {
  it('plays in two seconds', () => {
    const { page, fold } = openAtFold();
    page.play();
    expect(playFramesUntil(page, () => page.playhead().time >= fold.to - 1)).toBe(2000);
  });

  it('takes two seconds of a clip', () => {
    const { page, fold } = openAtFold();
    const range = { from: fold.from, to: fold.to - 1, speed: DEFAULT_PLAYBACK_SPEED };
    expect(clipFrames(page, range, 10, { subject: 'all', language: 'en' })).toHaveLength(20);
  });

  it('plays at the usual speed for a program', () => {
    const { page, fold } = openAtFold();
    page.forPrograms.play();
    playFramesUntil(page, (ms) => ms >= 2000);
    expect(page.playhead().time).toBeLessThanOrEqual(fold.from + 200);
  });

  it('is interrupted by every stop', { tags: 'slow' }, async () => {
    const times = fc.uniqueArray(fc.integer({ min: 1, max: 5900 }), { minLength: 1, maxLength: 5 });
    const property = fc.property(times, (unsorted) => {
      const page = giveTalk(README_TALK, 1500);
      const between = unsorted.toSorted((a, b) => a - b).map((at) => ({ at }));
      const stops = numberStops({ at: 0 }, between, { at: 6000 });
      const outline = { stops, script: page.branch().actions, recordedUntil: 6000 };
      page.setRunDescription({ ...stateOf(scenarioAt('replication')).runDescription!, outline });
      expect(foldsOf(stateOf(page)).length).toBeGreaterThanOrEqual(4);
      expect(stepThrough(page, () => page.playhead().time)).toEqual(
        expect.arrayContaining(unsorted),
      );
    });
    await fc.assert(property, { numRuns: sampleSize(6, 20) });
  });
});

it('A step of a lesson from the editor crosses the wait after its action', { tags: 'slow' }, () => {
  const author = giveTalk({ ...README_TALK, actions: [crash('S1')] });
  setLessonSteps(
    author,
    stepsFromUserActions(author, (command) => command.do),
  );
  const page = createRaftarium({ seed: 2 }, returningVisitorPreferences);
  openLessonStep(page, stateOf(author).runDescription!, 0);
  performLessonAction(page);
  expect(playFramesUntil(page, () => false)).toBeLessThan(10_000);
  expect(page.playhead().time).toBeGreaterThan(2 * FIVE_MINUTES - 100);
});

it('The present plays at the usual speed, however long it has been quiet', () => {
  const page = giveTalk(README_TALK);
  page.play();
  playFramesUntil(page, (ms) => ms >= 5000);
  expect(page.playhead().time - 4 * FIVE_MINUTES).toBeLessThan(300);
});

it('A scripted scenario is folded only after its end', () => {
  const state = stateOf(scenarioAt('term-inflation', 9000));
  expect(state.branch.tip.activity.quietStretches.length).toBeGreaterThan(1);
  expect(foldsOf(state)[0]!.from).toBeGreaterThan(state.runDescription!.outline!.stops.at(-1)!.at);
});
