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
import { useLocalizedCatalog } from '../../../ui/app-context.js';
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
import '../../../ui/check.css';
import './exercise.css';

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
    <label>
      {words[field]}{' '}
      <select
        value={assignment[field]}
        onChange={({ target }) => setChoices({ ...choices, [field]: Number(target.value) })}
      >
        {counts.map((count) => (
          <option key={count} value={count}>
            {count}
          </option>
        ))}
      </select>
    </label>
  );
  return (
    <div className="exercise stack reading-column">
      <p>{words.intro}</p>
      <fieldset className="stack">
        <legend>{words.kinds}</legend>
        {TASK_KINDS.map((kind) => (
          <label key={kind} className="check">
            <input type="checkbox" checked={kinds.includes(kind)} onChange={() => toggle(kind)} />
            {questions[kind]}
          </label>
        ))}
      </fieldset>
      <div className="row">
        {countPicker('servers', SERVER_COUNTS)}
        {countPicker('tasksPerKind', TASKS_PER_KIND_OPTIONS)}
      </div>
      {kinds.length > 0 && <b>{formatExerciseTitle(exerciseWords, assignment)}</b>}
      {kinds.length > 0 && (
        <CopyableTextField
          label={words.link}
          value={link}
          getLatest={() => Promise.resolve(link)}
          onCopied={setCopied}
        >
          {words.copy}
        </CopyableTextField>
      )}
      {kinds.length > 0 && <LocalLinkNote link={link} />}
      <p className="note" role="status">
        {kinds.length === 0 ? words.noKind : copyNote}
      </p>
      {kinds.length > 0 && (
        <a href={link} target="_blank" rel="noreferrer">
          {words.tryIt}
        </a>
      )}
    </div>
  );
}
