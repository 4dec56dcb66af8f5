import { useEffect, useState } from 'react';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import { isBuiltInLesson } from '../../../../teaching/scenarios/lesson-versions.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { encodeRunLink } from '../../../../formats/run-link.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import {
  type LessonResult,
  type Participation,
  type QuestionAndAnswer,
} from '../../../../formats/lesson-result.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import { CopyResultForm } from './copy-result-form.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { questionsOf, lessonIdOf } from '../progress/lesson-id.js';
import {
  questionsWithSavedAnswers,
  isProgressSaved,
  loadLessonProgress,
} from '../progress/progress-storage.js';
import { resultVersionOf } from '../progress/result-version.js';
import type { StoredProgress } from '../progress/stored-progress.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './submit-result.css';

/** Limits for the text of a question or an answer in a result line. */
const MAX_TEXT_LENGTH = 100;
const MAX_FREE_TEXT_LENGTH = 500;

/** How long ago an attempt began, and how often the student started over before it. */
export const effortOf = ({
  began,
  restarts,
}: StoredProgress): Pick<LessonResult, 'minutes' | 'restarts'> => ({
  minutes: Math.ceil((Date.now() - began) / 60_000),
  ...(restarts !== undefined && { restarts }),
});

/**
 * Counts the questions for which the student chose or wrote an answer. The furthest step would prove nothing, because a
 * student can jump to it.
 */
function participationIn(
  runDescription: RunDescription,
  { answers, wrote = {} }: StoredProgress,
): Participation {
  const chosen = questionsOf(runDescription).map(({ id }) => answers[id] != null);
  const { lesson } = runDescription;
  const written = (lesson === undefined ? [] : stepsOfLesson(lesson)).flatMap(({ points }, step) =>
    points === undefined ? [] : [Boolean(wrote[step]?.trim())],
  );
  const all = [...chosen, ...written];
  return { answered: all.filter(Boolean).length, questions: all.length };
}

/**
 * Builds the result that a student submits for a lesson or test. It has the ids of the student's answer and the correct
 * answer for each scored question. A custom lesson's result also has the texts, because the teacher's page may not have that
 * lesson.
 */
export function buildLessonResult(
  runDescription: RunDescription,
  localize: (wording: LocalizedText) => string,
): Omit<LessonResult, 'studentName' | 'word' | 'run' | 'at'> {
  const progress = loadLessonProgress(runDescription);
  const firstAnswers: (number | null)[] = [];
  const correctAnswers: (number | null)[] = [];
  const texts: (QuestionAndAnswer | null)[] = [];
  const truncated = (wording: LocalizedText) => localize(wording).slice(0, MAX_TEXT_LENGTH);
  const questions = questionsWithSavedAnswers(runDescription).filter(isScored);
  for (const { id, answerId = null, ask, answers } of questions) {
    firstAnswers[id] = answerId;
    // If several answers are marked as correct, each of them counts.
    const correct = answers.filter((one) => one.right).map((one) => one.id);
    correctAnswers[id] = correct.find((one) => one === answerId) ?? correct[0] ?? null;
    texts[id] = [truncated(ask), truncated(answers.find((one) => one.id === answerId)?.say ?? '')];
  }
  const about = lessonIdOf(runDescription);
  const version = resultVersionOf(runDescription);
  const participation = participationIn(runDescription, progress);
  return {
    about,
    // The arrays are indexed by question id, so fill the holes left by deleted and unscored questions with null.
    firstAnswers: Array.from(firstAnswers, (one) => one ?? null),
    correctAnswers: Array.from(correctAnswers, (one) => one ?? null),
    ...effortOf(progress),
    ...(participation.questions > 0 && { participation }),
    ...(version !== undefined && { version }),
    ...(builtInLessonOf(runDescription) === null && {
      answerTexts: Array.from(texts, (one) => one ?? null),
      title: truncated(runDescription.title ?? questionsOf(runDescription)[0]?.ask ?? about),
      wrote: (runDescription.lesson?.parts ?? [])
        .flatMap(({ steps }) => steps)
        .flatMap(({ points, ask = '' }, step) =>
          points === undefined
            ? []
            : [
                [
                  truncated(ask),
                  progress.wrote?.[step]?.slice(0, MAX_FREE_TEXT_LENGTH) ?? '',
                ] as const,
              ],
        ),
    }),
  };
}

/** Scrolls the open form into view whenever its panel changes size, as it does when a phone's keyboard opens. */
function keepInView(section: HTMLDetailsElement): () => void {
  const observer = new ResizeObserver(() => {
    const isWritingAnswer = document.activeElement instanceof HTMLTextAreaElement;
    if (!section.open || isWritingAnswer || !mayTakeFocus()) return;
    for (const part of [section, section.querySelector('button')])
      part?.scrollIntoView({ block: 'nearest' });
  });
  observer.observe(section.closest('.panel') ?? section);
  return () => observer.disconnect();
}

/** The section in which a student copies a result for the teacher. */
export function SubmitResultForm({
  result,
  student,
  isFolded = false,
  title,
}: {
  readonly result: Omit<LessonResult, 'studentName' | 'word'>;
  /** The student's name, if the result depends on it, as in a log exercise. The form then has no name field. */
  readonly student?: string;
  /** Keeps the form closed at first, even for a teacher's own lesson. */
  readonly isFolded?: boolean;
  /** Replaces the usual heading. */
  readonly title?: string;
}) {
  const words = useLessonWords().submit;
  const isByTeacher =
    result.answerTexts !== undefined ||
    (result.version !== undefined && !isBuiltInLesson(result.about));
  return (
    <>
      {result.restarts !== undefined && <p>{words.restarted(result.restarts)}</p>}
      {/*
       * Start with the form expanded for a teacher's own lesson or challenge, because students are expected to submit
       * those results.
       */}
      <details className="submit-form" ref={keepInView} open={!isFolded && isByTeacher}>
        <summary>{title ?? words.title}</summary>
        <CopyResultForm result={result} student={student} />
      </details>
    </>
  );
}

/** Warns that a reload would erase the answers, because they could not be saved. It is hidden in presenter mode. */
export function UnsavedProgressWarning() {
  const { unsaved } = useLessonWords();
  const presenting = useAppState((state) => state.presenting);
  return isProgressSaved() || presenting ? null : <p className="note">{unsaved}</p>;
}

/** The form for submitting a solved challenge as a run. The teacher's page replays the run and checks the goal. */
export function SubmitChallengeForm({
  about,
  steps,
}: {
  readonly about: string;
  readonly steps: number;
}) {
  const { raftarium } = useApp();
  const { submit: words, tooEasy } = useLessonWords();
  const version = useAppState(({ runDescription }) => runDescription?.version);
  const [run, setRun] = useState<string | null>();
  useEffect(() => {
    // Encode the run when the goal is reached, even if playback continues, and again whenever it pauses.
    const updateRun = () => void encodeRunLink(toRunDocument(raftarium)).then(setRun);
    updateRun();
    return raftarium.store.subscribe(({ playing, moment }, before) => {
      if (!playing && (before.playing || moment !== before.moment)) updateRun();
    });
  }, [raftarium]);
  if (run === undefined) return null;
  if (run === null) return <p className="note">{words.tooLong}</p>;
  const result = { about, firstAnswers: [], correctAnswers: [], minutes: 0, run };
  return (
    <>
      {steps === 0 && <p className="note">{tooEasy}</p>}
      <SubmitResultForm result={version === undefined ? result : { ...result, version }} />
    </>
  );
}
