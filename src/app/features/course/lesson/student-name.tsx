import { useState } from 'react';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import {
  enterStudentName,
  forgetStudentName,
  MAX_STUDENT_NAME_LENGTH,
  studentInTab,
  studentListIdOf,
} from '../progress/lesson-students.js';
import { handInIdOf } from '../progress/progress-stores.js';
import { SUBMITTED_NAME_KEY } from '../submit-result/copy-result-form.js';
import { openLessonStep } from './lesson-runner.js';
import { openChosenLesson } from './open-lesson.js';

interface Props {
  readonly runDescription: RunDescription;
}

function takeFocus(field: HTMLElement | null): void {
  if (mayTakeFocus()) field?.focus();
}

/** Asks whose work the lesson is to show, because students may share a browser. */
export function StudentNameForm({
  runDescription,
  title,
}: Props & { readonly title: string }): Markup {
  const { raftarium } = useApp();
  const { student: words, submit, goOn } = useLessonWords();
  const [name, setName] = useState('');
  function enter(): void {
    enterStudentName(studentListIdOf(runDescription), name);
    raftarium.drafts.write(SUBMITTED_NAME_KEY, name.trim());
    openChosenLesson(raftarium, runDescription);
  }
  return (
    <Form className="student-name-form lesson-text scrolling stack" onSubmit={enter}>
      <h1 className="question">{title}</h1>
      <p id="student-name-reason">{words.reason}</p>
      <label className="stack">
        <span className="field-label">{submit.who}</span>
        <input
          ref={takeFocus}
          autoComplete="off"
          enterKeyHint="go"
          aria-describedby="student-name-reason"
          value={name}
          maxLength={MAX_STUDENT_NAME_LENGTH}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      <button type="submit" className="primary" disabled={normalizeName(name) === ''}>
        {goOn}
      </button>
    </Form>
  );
}

/** Says whose work the lesson shows, if it has a name, and lets another student take over. */
export function StudentNameLine({ runDescription }: Props): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().student;
  const presenting = useAppState((state) => state.presenting);
  const id = handInIdOf(runDescription);
  const name = id === null ? undefined : studentInTab(id)?.names[0];
  if (id === null || name === undefined || presenting) return null;
  return (
    <p className="student-name-line">
      {words.working(name)}{' '}
      <button
        type="button"
        className="quiet-link"
        onClick={() => {
          forgetStudentName(id);
          openLessonStep(raftarium, runDescription, 0);
        }}
      >
        {words.change}
      </button>
    </p>
  );
}
