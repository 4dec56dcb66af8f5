import { useMemo, useState, type ReactNode } from 'react';
import { faultSentence, problemWords } from '../../../i18n/catalogs/problems.js';
import { faultsIn } from '../../../teaching/scenarios/validate-lesson.js';
import { documentOf } from '../../store/run-document.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { stretchesIn } from './places.js';
import { useLessonWords } from './words.js';

/** Lists the current lesson's problems in place of the sharing controls. The author can still choose to share it. */
export function UnlessFaulty({ children }: { readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const { make } = useLessonWords();
  const words = useWordsOf(problemWords);
  const subject = useSlice((state) => state.subject);
  const [accepted, setAccepted] = useState<typeof subject>(null);
  const faults = useMemo(() => {
    // If the learner has left the lesson, only the run is shared.
    const { lesson } = (subject && documentOf(raftarium).subject) ?? {};
    return lesson === undefined ? [] : faultsIn(lesson, stretchesIn);
  }, [raftarium, subject]);
  if (faults.length === 0 || accepted === subject) return children;
  return (
    <section className="faulty" role="status">
      <p>{make.faulty}</p>
      <ul>
        {faults.map((fault) => (
          <li key={JSON.stringify(fault)}>{faultSentence(fault, words)}</li>
        ))}
      </ul>
      <button type="button" onClick={() => setAccepted(subject)}>
        {make.shareAnyway}
      </button>
    </section>
  );
}
