import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { hidesRecordedFuture } from '../../../../../src/app/diagrams/timeline/hidden-future.js';
import { placeTimelineStops } from '../../../../../src/app/diagrams/timeline/marker-placement.js';
import { revealedUntil } from '../../../../../src/app/diagrams/timeline/time-window.js';
import {
  createTimeScale,
  layOutTimeline,
} from '../../../../../src/app/diagrams/timeline/timeline-layout.js';
import { LessonQuestion } from '../../../../../src/app/features/course/lesson/lesson-question.js';
import {
  activeLessonStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { togglePredictionMode } from '../../../../../src/app/features/controls/predict/prediction-mode.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { activeStops } from '../../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { toLetteredStops } from '../../../../../src/teaching/scenarios/story-items.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);

it('An open question styles none of its options, even where its own text repeats them', () => {
  const answers = [{ say: 'z = 2' }, { say: 'z = 3', right: true }, { say: 'S2' }, { say: 'S9' }];
  const parsed = parseScenario({
    raftarium: 1,
    seed: 1,
    from: 600,
    agenda: [{ at: 500, do: 'request', command: 'SET z = 3' }],
    steps: [{ ask: 'Does S1 have z = 2 or z = 3?', answers }],
  });
  if (!parsed.ok) throw new Error('invalid lesson');
  const [page, runDescription] = [newPage(), parsed.value.runDescription!];
  openLessonStep(page, runDescription, 0);
  const current = activeLessonStep(page.store.getState())!;
  const markup = renderInPage(
    page,
    createElement(LessonQuestion, { current, runDescription, hidesFeedback: false }),
  );
  expect(markup).toContain('S9');
  expect(markup.match(/(?<=object-name[^>]*>)[^<]*/g)).toEqual(['S1']);
});

it('Space-time hides the future at a scenario’s start only if that future is recorded', () => {
  const page = newPage();
  openScenario(page, 'leader-crash');
  const stops = activeStops(page.store.getState());
  const hidden = [0, 3, 2, 0].map((number) => {
    page.goToStop(stops[number]!);
    return hidesRecordedFuture(page.store.getState());
  });
  expect(hidden).toEqual([false, false, false, true]);
});

describe('The timeline', () => {
  it('shows the recorded future in free play, but not in Predict', () => {
    const page = newPage();
    for (let i = 0; i < 10; i++) page.stepEvent();
    page.seekEvent(0);
    expect(revealedUntil(page.store.getState(), 0)).toBeGreaterThan(0);
    togglePredictionMode(page);
    expect(revealedUntil(page.store.getState(), 0)).toBe(0);
  });

  it('ends at a stop when the run is already recorded beyond it', () => {
    const page = newPage();
    openScenario(page, 'leader-crash');
    const [, crash, , win] = activeStops(page.store.getState());
    page.goToStop(win!);
    page.goToStop(crash!);
    expect(revealedUntil(page.store.getState(), crash!.at)).toBe(crash!.at);
  });

  it('names only the stops that have been reached', () => {
    const stops = toLetteredStops({ a: 200, b: 500, c: 800 });
    const layout = layOutTimeline({ width: 900, height: 80 }, 14);
    const scale = createTimeScale([0, 1000], layout.edges);
    const placed = placeTimelineStops(stops, stops[1], () => 'name', scale, layout);
    expect(placed.map(({ label }) => label?.text)).toEqual(['name', 'name', undefined]);
  });
});
