import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { openLessonStep } from './lesson-runner.js';
import { resolveInheritedAnswers } from '../progress/progress-storage.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

function reveal(prompt: HTMLElement | null): void {
  if (mayTakeFocus()) prompt?.scrollIntoView({ block: 'nearest' });
}

/**
 * Asks whether answers that were saved under this title belong to this lesson. Only the student can know, because they
 * were saved without their questions.
 */
export function InheritedAnswersPrompt({
  runDescription,
}: {
  readonly runDescription: RunDescription;
}): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().inherited;
  const question = useAnnouncedRef<HTMLParagraphElement>();
  function resolve(areOwn: boolean): void {
    resolveInheritedAnswers(runDescription, areOwn);
    if (!areOwn) openLessonStep(raftarium, runDescription, 0);
  }
  return (
    <div className="inherited-answers row" ref={reveal}>
      <p ref={question}>{words.question}</p>
      <button type="button" onClick={() => resolve(true)}>
        {words.yes}
      </button>
      <button type="button" onClick={() => resolve(false)}>
        {words.no}
      </button>
    </div>
  );
}
