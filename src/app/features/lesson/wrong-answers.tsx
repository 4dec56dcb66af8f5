import { Check, X } from 'lucide-react';
import { use } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { lessonNames } from '../../../teaching/scenarios/lessons.js';
import reasons from '../../../teaching/scenarios/reasons.json';
import { useApp } from '../../ui/app-context.js';
import { Figure } from './figure.js';
import { takeUp } from './open.js';
import { answeredIn } from './progress.js';
import { courseOf } from './syllabus.js';
import { useLessonWords, useWording } from './words.js';

/**
 * Shown after a test: each question with a wrong answer, the correct answer and its reason, and the lesson that
 * explains it.
 */
export function Mistaken({ subject }: { readonly subject: Subject }) {
  const words = useLessonWords();
  const say = useWording();
  const wrong = answeredIn(subject).filter(
    ({ said, answers }) => answers.find(({ right }) => right)?.id !== said,
  );
  return (
    <ol className="mistaken">
      {wrong.map(({ id, ask, figure, said, answers }) => {
        const yours = answers.find((one) => one.id === said);
        const right = answers.find((one) => one.right);
        return (
          <li key={id}>
            {figure.length > 0 && <Figure rows={figure} />}
            <p>{say(ask)}</p>
            <ul className="told">
              <li className="wrong">
                <X size={17} strokeWidth={3} role="img" aria-label={words.yours} />
                <span>{yours === undefined ? words.unknown : say(yours.say)}</span>
              </li>
              {right !== undefined && (
                <li className="right">
                  <Check size={17} strokeWidth={3} role="img" aria-label={words.isRight} />
                  <b>{say(right.say)}</b>
                </li>
              )}
            </ul>
            {isOwn(subject) && <Reason question={id} />}
          </li>
        );
      })}
    </ol>
  );
}

/** Both tests of the page ask about the same topics in the same order. Tests made by users have no reasons. */
const isOwn = ({ lesson }: Subject) => lesson?.name?.startsWith('test-') === true;

function Reason({ question }: { readonly question: number }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const say = useWording();
  const course = use(courseOf());
  const reason = reasons.find((one) => one.question === question);
  const number = lessonNames.findIndex((name) => name === reason?.lesson);
  const lesson = course[number];
  if (reason === undefined || lesson === undefined) return null;
  return (
    <>
      <p>{say(reason.why)}</p>
      <button type="button" onClick={() => takeUp(raftarium, lesson)}>
        {words.helps(number + 1, say(lesson.title ?? ''))}
      </button>
    </>
  );
}
