import { useState } from 'react';
import { formatExerciseTitle, logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import {
  formatAssignment,
  SERVER_COUNTS,
  TASKS_PER_KIND_OPTIONS,
} from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import {
  TASK_KINDS,
  type TaskKind,
} from '../../../../teaching/log-questions/exercises/exercise-task.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { FormPage } from '../../../ui/form-page.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { EXERCISE_HASH_PREFIX, pageBaseUrl } from '../../../urls/page-urls.js';
import { choiceValidator, type DraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import {
  enumValidator,
  listValidator,
  optionalFieldsValidator,
} from '../../../../core/history/json-validators.js';
import { newAssignment } from './exercise-attempts.js';
import { withOptionToggled } from './toggle-option.js';

const ASSIGNMENT_DRAFT: DraftKey<
  Partial<{ kinds: readonly TaskKind[]; servers: number; tasksPerKind: number }>
> = {
  name: 'assignment',
  validate: optionalFieldsValidator({
    kinds: listValidator(TASK_KINDS.length, enumValidator(TASK_KINDS, 'text')),
    servers: choiceValidator<number>(SERVER_COUNTS),
    tasksPerKind: choiceValidator<number>(TASKS_PER_KIND_OPTIONS),
  }),
};

/** Lets a teacher choose an exercise's kinds of question and its size, and get a link for the class. */
export function AssignmentSheet() {
  const exerciseWords = useLocalizedCatalog(logExerciseWords);
  const { sheets } = useWords();
  const { assign: words, questions } = exerciseWords;
  // The draft keeps the teacher's choices but not the assignment's id, so the next exercise gets new tasks and a new
  // link.
  const [fresh] = useState(() => newAssignment(2));
  const [choices, setChoices] = usePersistedDraft(ASSIGNMENT_DRAFT);
  const assignment = { ...fresh, ...choices };
  const [copied, setCopied] = useState('');
  const { kinds } = assignment;
  const link = `${pageBaseUrl()}${EXERCISE_HASH_PREFIX}${formatAssignment(assignment)}`;
  const copyNote = link === copied ? words.copied : words.note;
  const toggle = (toggled: TaskKind) =>
    setChoices({ ...choices, kinds: withOptionToggled(TASK_KINDS, kinds, toggled) });
  const countPicker = (field: 'servers' | 'tasksPerKind', counts: readonly number[]) => (
    <div className="row spread">
      <span className="field-label">{words[field]}</span>
      <div className="switch" role="group" aria-label={words[field]}>
        {counts.map((count) => (
          <button
            key={count}
            type="button"
            aria-pressed={count === assignment[field]}
            onClick={() => setChoices({ ...choices, [field]: count })}
          >
            {count}
          </button>
        ))}
      </div>
    </div>
  );
  return (
    <FormPage title={sheets.assign} intro={words.intro}>
      <section className="form-card stack">
        <h2 className="panel-title">{words.kinds}</h2>
        {TASK_KINDS.map((kind) => (
          <ToggleSwitch key={kind} checked={kinds.includes(kind)} onChange={() => toggle(kind)}>
            {questions[kind]}
          </ToggleSwitch>
        ))}
        {countPicker('servers', SERVER_COUNTS)}
        {countPicker('tasksPerKind', TASKS_PER_KIND_OPTIONS)}
      </section>
      <section className="form-card stack">
        {kinds.length > 0 && (
          <>
            <header className="row spread">
              <h2 className="panel-title">{formatExerciseTitle(exerciseWords, assignment)}</h2>
              <a className="file-button" href={link} target="_blank" rel="noreferrer">
                {words.tryIt}
              </a>
            </header>
            <CopyableTextField
              label={words.link}
              value={link}
              getLatest={() => Promise.resolve(link)}
              onCopied={setCopied}
            >
              {words.copy}
            </CopyableTextField>
            <LocalLinkNote link={link} />
          </>
        )}
        <p className="note" role="status">
          {kinds.length === 0 ? words.noKind : copyNote}
        </p>
      </section>
    </FormPage>
  );
}
