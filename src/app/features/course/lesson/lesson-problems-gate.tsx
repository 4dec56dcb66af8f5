import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { formatLessonProblem, fileProblemWords } from '../../../../i18n/catalogs/file-problems.js';
import { validateLesson } from '../../../../teaching/scenarios/validate-lesson.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { markLessonShared } from '../progress/lesson-edit.js';
import { cachedStepRanges } from '../progress/step-lookup.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

/** Lists the current lesson's problems in place of the sharing controls. The author can still choose to share it. */
export function WarnIfLessonHasProblems({ children }: { readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const { make } = useLessonWords();
  const words = useLocalizedCatalog(fileProblemWords);
  const runDescription = useAppState((state) => state.runDescription);
  const [accepted, setAccepted] = useState<typeof runDescription>(null);
  const problems = useMemo(() => {
    // If the learner has left the lesson, only the run is shared.
    const { lesson } = (runDescription && toRunDocument(raftarium).runDescription) ?? {};
    return lesson === undefined ? [] : validateLesson(lesson, cachedStepRanges);
  }, [raftarium, runDescription]);
  const isOffered = problems.length === 0 || accepted === runDescription;
  useEffect(() => {
    if (isOffered) markLessonShared(raftarium.drafts, runDescription);
  }, [raftarium, runDescription, isOffered]);
  if (isOffered) return <>{children}</>;
  return (
    <section className="lesson-problems" role="status">
      <p>{make.faulty}</p>
      <ul>
        {problems.map((problem) => (
          <li key={JSON.stringify(problem)}>{formatLessonProblem(problem, words)}</li>
        ))}
      </ul>
      <button type="button" onClick={() => setAccepted(runDescription)}>
        {make.shareAnyway}
      </button>
    </section>
  );
}
