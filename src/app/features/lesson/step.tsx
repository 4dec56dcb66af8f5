import { Suspense } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { scoreOf } from '../../../formats/lesson-result.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { Figure } from './figure.js';
import { Footer } from './footer.js';
import { HandIn, resultOf, Unsaved } from './hand-in.js';
import { hasGrown, useInView } from './in-view.js';
import { Mistaken } from './wrong-answers.js';
import { stepsIn } from './places.js';
import { forget } from './progress.js';
import { Question } from './question.js';
import { takeStep, type Here } from './lesson-runner.js';
import { useLessonWords, useWording } from './words.js';
import { Bet } from '../members/lazy.js';

/** A step's text, question and outcome. */
export function Step({ here, subject }: { readonly here: Here; readonly subject: Subject }) {
  const { step, stretch, taking, phase } = here;
  const words = useLessonWords();
  const say = useWording();
  const text = useAloud<HTMLDivElement>();
  const end = useInView<HTMLDivElement>(hasGrown(here));
  const isDone = phase === 'over' && taking.step === stepsIn(here.lesson) - 1;
  return (
    <>
      <div ref={text}>
        <div key={taking.step} className="step">
          {step.say !== undefined && <p>{say(step.say)}</p>}
          {step.figure !== undefined && <Figure rows={step.figure} />}
          <Question here={here} />
          <Suspense>{step.bet === true && <Bet />}</Suspense>
          {step.do !== undefined && (phase === 'runs' || phase === 'over') && (
            <small className="in-words">{words.did(say(step.do))}</small>
          )}
          {phase === 'over' && stretch.lacks !== null && <p className="seen">{words.lost}</p>}
          {phase === 'over' && stretch.lacks === null && step.seen !== undefined && (
            <p className="seen">{say(step.seen)}</p>
          )}
        </div>
      </div>
      {taking.step === 0 && <Unsaved />}
      {isDone && <Outcome subject={subject} />}
      <div className="step-end" ref={end} />
      <Footer here={here} subject={subject} />
      {isDone && subject.lesson?.test === true && (
        <Suspense>
          <Mistaken subject={subject} />
        </Suspense>
      )}
    </>
  );
}

/** The score, the form for submitting it, and a way to start over. */
function Outcome({ subject }: { readonly subject: Subject }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const { gap } = useMessages().facts.grammar;
  const result = resultOf(subject, useWording());
  const { right, questions } = scoreOf(result);
  return (
    <>
      <p ref={useAloud<HTMLParagraphElement>()}>
        {words.finished}
        {gap}
        {questions > 0 &&
          result.first.some((said) => said !== null) &&
          words.score(right, questions, subject.lesson?.test === true)}
      </p>
      <HandIn result={{ ...result, run: null }} />
      {/* It takes two presses, so that a slip of the finger erases nothing. */}
      <details className="start-over">
        <summary>{words.startOver}</summary>
        <button
          type="button"
          onClick={() => {
            forget(subject);
            takeStep(raftarium, subject, 0);
          }}
        >
          {words.clear}
        </button>
      </details>
    </>
  );
}
