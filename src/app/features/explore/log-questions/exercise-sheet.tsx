import { RotateCcw } from 'lucide-react';
import { Suspense, useMemo, useState } from 'react';
import { withExerciseScores } from '../../../../formats/exercise-result.js';
import {
  attemptFieldsOf,
  EXERCISE_RESULT_NAME,
  scoreLessonResult,
} from '../../../../formats/lesson-result.js';
import { formatExerciseTitle, logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import {
  normalizeName,
  parseAssignment,
} from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { FormPage } from '../../../ui/form-page.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { SubmitResultForm } from '../../course/submit-result/lazy.js';
import { useOnSaveInOtherTab } from '../../../ui/use-other-tab-save.js';
import {
  areAttemptsSaved,
  findAttempt,
  findPractice,
  finishAttempt,
  saveSelectedOptions,
  MAX_NAME_LENGTH,
  PRACTICE_ASSIGNMENT_CODE,
  startOrResumeAttempt,
  startPractice,
  type ExerciseAttempt,
} from './exercise-attempts.js';
import { ExerciseTaskView } from './exercise-task-view.js';
import './exercise.css';

/** The student's view of an assignment or of practice. */
export function ExerciseSheet() {
  const code = useAppState(({ exerciseCode }) => exerciseCode);
  return <Exercise key={code} code={code} />;
}

function Exercise({ code }: { readonly code: string }) {
  const words = useLocalizedCatalog(logExerciseWords);
  const isPractice = code === PRACTICE_ASSIGNMENT_CODE;
  // Students may share a browser, so only this tab remembers whose attempt is open.
  const [student, setStudent] = usePersistedDraft(
    textDraftKey(`exercise.student.${code}`, MAX_NAME_LENGTH),
  );
  const [attempt, setAttempt] = useState(() => {
    if (isPractice) return findPractice() ?? startPractice();
    return student === undefined ? null : (findAttempt({ code, who: student }) ?? null);
  });
  function switchTo(next: ExerciseAttempt | null): void {
    setStudent(next?.who);
    setAttempt(next);
  }
  useOnSaveInOtherTab(() => setAttempt(attempt && (findAttempt(attempt) ?? attempt)));
  if (attempt === null) return <NameForm code={code} onStart={switchTo} />;
  const { who, began, finished, exercise } = attempt;
  return (
    <div className="exercise stack reading-column" key={began}>
      <header className="row">
        <h2 className="section-title" key={finished} ref={takeFocus} tabIndex={-1}>
          {isPractice ? words.title : words.titleFor(who)}
        </h2>
        {isPractice ? (
          <button type="button" onClick={() => setAttempt(startPractice())}>
            <RotateCcw size="1em" aria-hidden="true" /> {words.newExercise}
          </button>
        ) : (
          <button type="button" onClick={() => switchTo(null)}>
            {words.changeName}
          </button>
        )}
      </header>
      {!areAttemptsSaved() && <p className="note">{words.unsaved}</p>}
      {finished !== null && <Score attempt={attempt} finished={finished} />}
      {exercise.tasks.map((task, i) => (
        <ExerciseTaskView
          key={i}
          task={task}
          number={i + 1}
          showsSolution={finished !== null}
          onTick={(ticked) => setAttempt(saveSelectedOptions(attempt, i, ticked))}
        />
      ))}
      {finished === null && (
        <FinishButton
          attempt={attempt}
          onFinish={() => setAttempt(finishAttempt(attempt, Date.now()))}
        />
      )}
    </div>
  );
}

/** Focuses the top of a new screen of the exercise, because the button that led to it has been removed. */
function takeFocus(element: HTMLElement | null): void {
  if (mayTakeFocus()) element?.focus();
}

function NameForm({
  code,
  onStart,
}: {
  readonly code: string;
  readonly onStart: (attempt: ExerciseAttempt) => void;
}) {
  const words = useLocalizedCatalog(logExerciseWords);
  const [name = '', setName] = usePersistedDraft(textDraftKey('exercise.name', MAX_NAME_LENGTH));
  const assignment = parseAssignment(code);
  if (assignment === null)
    return (
      <p className="exercise stack reading-column" role="alert">
        {words.badLink}
      </p>
    );
  return (
    <FormPage title={formatExerciseTitle(words, assignment)} intro={words.nameIntro}>
      <Form
        className="form-card stack"
        onSubmit={() => {
          onStart(startOrResumeAttempt(assignment, name));
          setName(undefined);
        }}
      >
        <label className="stack">
          <span className="field-label">{words.name}</span>
          <input
            ref={takeFocus}
            autoComplete="name"
            value={name}
            maxLength={MAX_NAME_LENGTH}
            onChange={({ target }) => setName(target.value)}
          />
        </label>
        <button type="submit" className="primary" disabled={normalizeName(name) === ''}>
          {words.start}
        </button>
      </Form>
    </FormPage>
  );
}

/**
 * The button that finishes the exercise. Every task has a correct option, so a task without a tick counts as
 * unanswered.
 */
function FinishButton({
  attempt,
  onFinish,
}: {
  readonly attempt: ExerciseAttempt;
  readonly onFinish: () => void;
}) {
  const words = useLocalizedCatalog(logExerciseWords);
  const unanswered = attempt.exercise.tasks.flatMap(({ ticked }, i) =>
    ticked.length === 0 ? [i + 1] : [],
  );
  return (
    <div className="row">
      <button type="button" className="primary" disabled={unanswered.length > 0} onClick={onFinish}>
        {words.finish}
      </button>
      <p className="note">
        {unanswered.length > 0 ? words.unanswered(unanswered) : words.onlyOnce}
      </p>
    </div>
  );
}

function Score({
  attempt: { code, who, began, exercise },
  finished,
}: {
  readonly attempt: ExerciseAttempt;
  readonly finished: number;
}) {
  const words = useLocalizedCatalog(logExerciseWords);
  const scored = useMemo(() => withExerciseScores({ exercise }), [exercise]);
  const { right, questions } = scoreLessonResult(scored);
  return (
    <div className="exercise-score stack">
      <p>
        <b>{words.score(right, questions)}</b>
      </p>
      {code !== PRACTICE_ASSIGNMENT_CODE && (
        <Suspense>
          <SubmitResultForm
            student={who}
            result={{
              ...scored,
              ...attemptFieldsOf(began, finished),
              about: EXERCISE_RESULT_NAME,
              version: code,
              run: null,
            }}
          />
        </Suspense>
      )}
    </div>
  );
}
