import { RotateCcw } from 'lucide-react';
import { logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { useApp, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { findPractice, PRACTICE_ASSIGNMENT_CODE, startPractice } from './exercise-attempts.js';

/** Buttons that lead from "Ask about any logs" to practice, and to the teacher's link. */
export function ExerciseButtons() {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(logExerciseWords);
  const isUnfinished = findPractice()?.finished === null;
  function practise(): void {
    if (!isUnfinished) startPractice();
    raftarium.showExercise(PRACTICE_ASSIGNMENT_CODE);
  }
  return (
    <>
      <button type="button" onClick={practise}>
        <RotateCcw size="1em" aria-hidden="true" />{' '}
        {isUnfinished ? words.continueExercise : words.newExercise}
      </button>
      <button type="button" onClick={() => raftarium.toggleSheet('assign')}>
        {useWords().sheets.assign}
      </button>
    </>
  );
}
