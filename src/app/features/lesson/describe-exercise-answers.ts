import type { LessonResult } from '../../../formats/lesson-result.js';
import { formatTaskOption } from '../../../i18n/catalogs/log-exercise.js';
import type { LogExerciseWords } from '../../../i18n/en/log-exercise.js';
import { findTemptingRule } from '../../../teaching/log-questions/exercise-rules-of-thumb.js';
import type { DescribedAnswer } from './analyze-student-results.js';

/** The answers of a marked exercise. The logs are part of each answer, because they differ from student to student. */
export function describeExerciseAnswers(
  { about, version, first, exercise }: LessonResult,
  words: LogExerciseWords,
): readonly DescribedAnswer[] {
  return (exercise?.tasks ?? []).map((task, i) => {
    const isRight = first[i] === 1;
    const ticked = words.list(task.ticked.map((option) => formatTaskOption(words, option)));
    const logs = task.logs.map((log) => log.join(' ') || '-').join(' | ');
    const isPossible = task.kind !== 'occur' || task.ticked.includes('yes') === isRight;
    const rule = findTemptingRule(task, isPossible);
    const question = words.questions[task.kind];
    return {
      key: JSON.stringify([about, version, i]),
      question: words.numbered(i + 1, question),
      answer: words.check.answer(ticked, logs),
      isRight,
      ...(rule !== undefined && { topic: `${question} ${words.tempting(words.rules[rule])}` }),
    };
  });
}
