import { useEffect, useState } from 'react';
import { isBuiltInLesson } from '../../../../teaching/scenarios/lesson-versions.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { encodeRunLink } from '../../../../formats/run-link.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { UnsignedResult } from '../../../../formats/lesson-result.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import { CopyResultForm } from './copy-result-form.js';
import { handInIdOf } from '../progress/progress-stores.js';
import { isProgressSaved } from '../progress/record-storage.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './submit-result.css';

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
  lesson,
  isFolded = false,
  title,
}: {
  readonly result: UnsignedResult;
  /** The student's name, if the result depends on it, as in a log exercise. The form then has no name field. */
  readonly student?: string;
  /** The lesson whose saved work gets the student's name when the result is copied. */
  readonly lesson?: RunDescription;
  /** Keeps the form closed at first, even for a teacher's own lesson. */
  readonly isFolded?: boolean;
  /** Replaces the usual heading. */
  readonly title?: string;
}) {
  const words = useLessonWords().submit;
  const isByTeacher =
    result.title !== undefined || (result.version !== undefined && !isBuiltInLesson(result.about));
  return (
    <>
      {result.restarts !== undefined && <p>{words.restarted(result.restarts)}</p>}
      {/*
       * Start with the form expanded for a teacher's own lesson or challenge, because students are expected to submit
       * those results.
       */}
      <details className="submit-form" ref={keepInView} open={!isFolded && isByTeacher}>
        <summary>{title ?? words.title}</summary>
        <CopyResultForm
          result={result}
          student={student}
          lessonId={(lesson && handInIdOf(lesson)) ?? null}
        />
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
  const [finishedAt] = useState(() => Date.now());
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
  const result = { about, choices: [], run, finishedAt };
  return (
    <>
      {steps === 0 && <p className="note">{tooEasy}</p>}
      <SubmitResultForm result={version === undefined ? result : { ...result, version }} />
    </>
  );
}
