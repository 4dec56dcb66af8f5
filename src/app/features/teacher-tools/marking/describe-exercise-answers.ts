import type { LessonResult } from '../../../../formats/lesson-result.js';
import { formatTaskOption } from '../../../../i18n/catalogs/log-exercise.js';
import type { LogExerciseWords } from '../../../../i18n/en/log-exercise.js';
import { rulesBehindWrongAnswer } from '../../../../teaching/log-questions/exercises/exercise-rules-of-thumb.js';
import {
  correctOptions,
  questionOfTask,
} from '../../../../teaching/log-questions/exercises/exercise-task.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';

/**
 * Describes the answers of a graded exercise. The logs are part of each answer, because they differ from student to
 * student.
 */
export function describeExerciseAnswers(
  { choices, exercise }: LessonResult,
  words: LogExerciseWords,
): readonly QuestionAndAnswerText[] {
  const formatOptions = (options: readonly string[]) =>
    words.list(options.map((option) => formatTaskOption(words, option)));
  return (exercise?.tasks ?? []).map((task, i) => {
    const logs = task.logs.map((log) => log.join(' ') || '-').join(' | ');
    const question = words.questions[task.kind];
    const topics = rulesBehindWrongAnswer(task).map((rule) => words.tempting(words.rules[rule]));
    return {
      key: `${i}`,
      question: words.numbered(i + 1, question),
      answer: words.check.answer(formatOptions(task.ticked), logs),
      correctAnswer: formatOptions(correctOptions(task) ?? []),
      isRight: choices[i]?.chosen === 1,
      topics: topics.map((topic) => `${question} ${topic}`),
      logs: questionOfTask(task),
    };
  });
}
