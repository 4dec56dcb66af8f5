import { expect, it } from 'vitest';
import type { LessonStep } from '../../../src/teaching/scenarios/lesson-steps.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import {
  addStepAtPlayhead,
  stepsFromUserActions,
  setLessonSteps,
  withStepEndingAt,
} from '../../../src/app/features/lesson/lesson-editing.js';
import { cachedStepRanges } from '../../../src/app/features/lesson/step-lookup.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const steps: readonly LessonStep[] = [
  { ask: 'Who leads?', until: { at: 300 } },
  { do: 'Crash S1', until: { at: 900 }, seen: 'S2 leads.' },
];
const ranges = [
  { begins: 5, acts: null, ends: 10, at: 300, lacks: null },
  { begins: 10, acts: 15, ends: 30, at: 900, lacks: null },
];

it('Inserting a step splits an existing one, and its action stays in the part where it happens', () => {
  const insert = (time: number, events: number) =>
    withStepEndingAt(steps, ranges, { time, events });
  const [first, second] = steps;
  expect(insert(200, 7)).toEqual([{ until: { at: 200 } }, first, second]);
  expect(insert(400, 12)).toEqual([first, { until: { at: 400 } }, second]);
  expect(insert(600, 20)).toEqual([
    first,
    { ...second, until: { at: 600 } },
    { until: { at: 900 } },
  ]);
  expect(insert(1000, 40)).toEqual([first, second, { until: { at: 1000 } }]);
});

it('Adding a step that ends before the first action makes the lesson begin earlier', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  raftarium.seekBy(600);
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.seekBy(400);
  setLessonSteps(
    raftarium,
    stepsFromUserActions(raftarium, () => 'Crash S1'),
  );
  const part = () => raftarium.store.getState().subject!.lesson!.parts[0]!;
  expect(part().from).toBeGreaterThan(400);
  raftarium.seekTime(400);
  addStepAtPlayhead(raftarium, raftarium.store.getState().subject!);
  expect(part().from).toBeLessThan(400);
  expect(part().steps[0]).toEqual({ until: { at: 400 } });
  const [first, second] = cachedStepRanges(part());
  expect(second).toMatchObject({ begins: first!.ends, lacks: null });
});
