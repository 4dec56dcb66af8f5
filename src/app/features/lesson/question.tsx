import { Check, X } from 'lucide-react';
import { useId } from 'react';
import type { Answer, Wording } from '../../../teaching/scenarios/steps.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { once } from './once.js';
import { answeredIn, progressIn, rememberText } from './progress.js';
import { answer, type Here } from './lesson-runner.js';
import { useLessonWords, useWording } from './words.js';
import { lessonProgressOf } from '../../store/state.js';

/** A question. Once it is answered, the feedback follows and, when the run shows it, the correct answer. */
export function Question({ here: { step, taking, phase, lesson } }: { readonly here: Here }) {
  const say = useWording();
  const question = useId();
  const said = taking.said[taking.step];
  if (lesson.test && said !== undefined) return null;
  return (
    <>
      {step.ask !== undefined && (
        <p className="ask" id={question}>
          {say(step.ask)}
        </p>
      )}
      {step.answers !== undefined &&
        (said === undefined ? (
          <Answers
            all={step.answers}
            labelled={question}
            testStep={lesson.test ? taking.step : null}
          />
        ) : (
          <Told all={step.answers} said={said} isSeen={phase === 'over'} />
        ))}
      {step.points !== undefined && <Points all={step.points} isAsked={said === undefined} />}
    </>
  );
}

/** The possible answers, each with its number as a shortcut. In a test, the previous choice is marked. */
function Answers({
  all,
  labelled,
  testStep,
}: {
  readonly all: readonly Answer[];
  readonly labelled: string;
  /** The number of the question in a test; null in a lesson. */
  readonly testStep: number | null;
}) {
  const words = useLessonWords();
  const say = useWording();
  const { raftarium } = useApp();
  const before = useSlice(({ subject }) =>
    subject === null || testStep === null
      ? undefined
      : answeredIn(subject).find(({ step }) => step === testStep)?.said,
  );
  const toSay = (said: number | null) => ({
    'aria-pressed':
      testStep === null ? undefined : (said === null ? null : (all[said]?.id ?? said)) === before,
    onClick: once(() => answer(raftarium, said)),
  });
  return (
    <ol className="answers" aria-labelledby={labelled}>
      {all.map((one, i) => (
        <li key={say(one.say)}>
          <button type="button" {...toSay(i)}>
            <i aria-hidden="true">{i + 1}</i> <span>{say(one.say)}</span>
          </button>
        </li>
      ))}
      {testStep !== null && (
        <li>
          <button type="button" {...toSay(null)}>
            <i aria-hidden="true">?</i> <span>{words.unknown}</span>
          </button>
        </li>
      )}
    </ol>
  );
}

/**
 * The chosen answer with its feedback, and the correct answer as soon as the run has shown it. If nobody chose, as
 * in front of a class, all answers stay until then.
 */
function Told({
  all,
  said,
  isSeen,
}: {
  readonly all: readonly Answer[];
  readonly said: number | null;
  readonly isSeen: boolean;
}) {
  const words = useLessonWords();
  const say = useWording();
  const presenting = useSlice((state) => state.presenting);
  if (said === null && !isSeen) {
    return (
      <>
        {!presenting && <small className="in-words">{words.skipped}</small>}
        <ul className="told">
          {all.map((one, i) => (
            <li key={say(one.say)}>
              <i>{i + 1}</i> {say(one.say)}
            </li>
          ))}
        </ul>
      </>
    );
  }
  const yours = all.filter((_, i) => i === said);
  const shown = new Set([...yours, ...all.filter(({ right }) => right && isSeen)]);
  return (
    <ul className="told">
      {[...shown].map((one) => {
        const [Icon, label] = one.right
          ? [Check, yours.includes(one) ? words.isRight : words.theRight]
          : [X, words.yours];
        return (
          <li key={say(one.say)} className={one.right ? 'right' : 'wrong'}>
            <Icon size={17} strokeWidth={3} role="img" aria-label={label} />
            <div>
              <b>
                {/* On a phone, the wrong answer above it may have scrolled away. */}
                {said !== null && !yours.includes(one) && (
                  <span className="correction" aria-hidden="true">
                    {words.correction}
                  </span>
                )}
                {say(one.say)}
              </b>
              <p>{say(one.reply)}</p>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** A free-text answer. Afterwards, the learner compares it with the expected points. */
function Points({ all, isAsked }: { readonly all: readonly Wording[]; readonly isAsked: boolean }) {
  const words = useLessonWords();
  const say = useWording();
  const { raftarium } = useApp();
  const subject = useSlice((state) => state.subject);
  const step = useSlice(({ tool }) => lessonProgressOf(tool)?.step ?? 0);
  return (
    <>
      <small className="in-words">{words.field}</small>
      <textarea
        rows={3}
        aria-label={words.inWords}
        placeholder={words.inWords}
        defaultValue={subject === null ? '' : progressIn(subject).wrote?.[step]}
        onChange={({ target }) => {
          if (subject !== null) rememberText(subject, step, target.value);
        }}
      />
      {isAsked ? (
        <button type="button" onClick={() => answer(raftarium, 0)}>
          {words.compare}
        </button>
      ) : (
        <>
          <p className="ask">{words.said}</p>
          <ul className="points">
            {all.map((point) => (
              <li key={say(point)}>
                <label>
                  <input type="checkbox" /> <span>{say(point)}</span>
                </label>
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
