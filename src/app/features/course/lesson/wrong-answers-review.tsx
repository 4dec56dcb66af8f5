import { Check, X } from 'lucide-react';
import { use } from 'react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { COURSE_EXAM_LOADERS } from '../../../../teaching/scenarios/lesson-loaders.js';
import { lessonNumberOf } from '../../../../teaching/scenarios/lesson-names.js';
import reasons from '../../../../teaching/scenarios/reasons.json';
import { useApp } from '../../../ui/app-context.js';
import { isAnsweredWrongly } from './missed-questions.js';
import { QuestionLogsFigure } from './question-logs-figure.js';
import { continueOrRestartLesson } from './open-lesson.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { questionsWithSavedAnswers } from '../progress/progress-storage.js';
import { loadCourseLessons } from '../progress/syllabus.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';

/**
 * Shown after a test: each question with a wrong answer, the correct answer and its reason, and the lesson that
 * explains it.
 */
export function WrongAnswersReview({
  runDescription,
}: {
  readonly runDescription: RunDescription;
}) {
  const words = useLessonWords();
  const localize = useLocalizer();
  const wrong = questionsWithSavedAnswers(runDescription).filter(isAnsweredWrongly);
  return (
    <ol className="wrong-answers stack">
      {wrong.map(({ id, ask, figure, answerId, answers }) => {
        const given = answers.find((one) => one.id === answerId);
        const right = answers.find((one) => one.right);
        return (
          <li className="stack" key={id}>
            {figure.length > 0 && <QuestionLogsFigure rows={figure} />}
            <p>{localize(ask)}</p>
            <ul className="answer-feedback">
              <li className="wrong with-icon">
                <X size={17} strokeWidth={3} role="img" aria-label={words.yours} />
                <span>{given === undefined ? words.unknown : localize(given.say)}</span>
              </li>
              {right !== undefined && (
                <li className="right with-icon">
                  <Check size={17} strokeWidth={3} role="img" aria-label={words.isRight} />
                  <b>{localize(right.say)}</b>
                </li>
              )}
            </ul>
            {isBuiltInTest(runDescription) && <Reason question={id} />}
          </li>
        );
      })}
    </ol>
  );
}

/**
 * Returns whether this is one of the two built-in tests. Their explanations are listed by question id in
 * `reasons.json`. Custom tests have none.
 */
const isBuiltInTest = (runDescription: RunDescription): boolean =>
  Object.hasOwn(COURSE_EXAM_LOADERS, builtInLessonOf(runDescription) ?? '');

function Reason({ question }: { readonly question: number }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const course = use(loadCourseLessons());
  const reason = reasons.find((one) => one.questions.includes(question));
  const number = lessonNumberOf(reason?.lesson) ?? 0;
  const lesson = course[number - 1];
  if (reason === undefined || lesson === undefined) return null;
  return (
    <>
      <p>{localize(reason.why)}</p>
      <button
        type="button"
        data-opens-lesson
        onClick={() => continueOrRestartLesson(raftarium, lesson)}
      >
        {words.helps(number, localize(lesson.title ?? ''))}
      </button>
    </>
  );
}
