import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { resetLessonProgress } from '../progress/progress-storage.js';
import { openLessonStep } from './lesson-runner.js';

/** Starts a new attempt. That takes two clicks, so that an accidental click erases nothing. */
export function StartOver({ runDescription }: { readonly runDescription: RunDescription }): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  return (
    <details className="start-over">
      <summary>{words.startOver}</summary>
      <button
        type="button"
        onClick={() => {
          resetLessonProgress(runDescription);
          openLessonStep(raftarium, runDescription, 0);
        }}
      >
        {words.clear}
      </button>
    </details>
  );
}
