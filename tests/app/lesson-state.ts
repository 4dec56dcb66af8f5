import type { AppState, LessonTool } from '../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../src/app/store/store.js';
import type { LessonStep } from '../../src/teaching/scenarios/lesson-steps.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { playStagedMoves } from '../support/staged-run.js';

/** Returns the state of a page at the first of some lesson steps. Their run has no script. */
export function stateInLesson(
  steps: readonly LessonStep[],
  changes: Partial<AppState> = {},
  tool: Partial<LessonTool> = {},
): AppState {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const { run, view } = playStagedMoves([]).document;
  const part = { run, view, steps, from: 0, expect: [], marks: undefined };
  const lesson = { name: null, parts: [part], part: 0, test: false };
  const lessonProgress = { step: 0, path: 0, said: {} };
  return {
    ...page.store.getState(),
    runDescription: { name: null, title: null, watch: null, expect: null, lesson },
    tool: { name: 'lesson', lessonProgress, shownTexts: () => [], ...tool },
    ...changes,
  };
}
