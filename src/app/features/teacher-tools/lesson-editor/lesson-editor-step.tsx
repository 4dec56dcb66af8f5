import { Trash2 } from 'lucide-react';
import { useState, type SyntheticEvent } from 'react';
import { fileProblemWords } from '../../../../i18n/catalogs/file-problems.js';
import { commandLabel } from '../../../../i18n/command-labels.js';
import { findMislabelledStepButtons } from '../../../../teaching/scenarios/button-warnings.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import {
  LESSON_LIMITS,
  type LessonAnswer,
  type LessonStep,
} from '../../../../teaching/scenarios/lesson-steps.js';
import { validateLessonStep } from '../../../../teaching/scenarios/validate-lesson.js';
import { useApp, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { nameMoment } from '../../../diagrams/headline/name-moment.js';
import {
  runPointAtPlayhead,
  moveStepStartToPlayhead,
  updateStep,
  type EditRejectionReason,
} from './lesson-editing.js';
import type { EditorStep, LessonStepChanges } from './lesson-editing-parts.js';
import type { SharedStep } from '../../course/progress/lesson-edit.js';
import { effectOnAnswers } from './lesson-editing-ids.js';
import { removeStep } from './lesson-editing-removal.js';
import { seekToStepStart } from './lesson-editing-run.js';
import { LocalizedTextField } from './localized-text-field.js';
import { EMPTY_ANSWER, useAnswerRows } from './use-answer-rows.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import '../../../ui/check.css';

/**
 * The form for a step's question and answers, with the optional fields collapsed. The first step need not exist yet.
 */
export function StepFields({
  index,
  placed,
  sharedSteps = [],
}: {
  readonly index: number;
  readonly placed: EditorStep | undefined;
  /** The steps as students have them, if the author is correcting a shared lesson. */
  readonly sharedSteps?: readonly SharedStep[] | undefined;
}) {
  const { raftarium } = useApp();
  const words = useLessonWords().make;
  const [refusal, setRefusal] = useState<EditRejectionReason | null>(null);
  const step: LessonStep = placed?.step ?? {};
  const { answers = [] } = step;
  const update = (changes: LessonStepChanges): void =>
    setRefusal(updateStep(raftarium, index, changes));
  function showStart({ target }: SyntheticEvent): void {
    // The buttons act on the moment that the author has picked, so focusing a button must not move the playhead.
    if ((target as Element).closest('button, summary') === null) seekToStepStart(raftarium, index);
  }
  const [rows, setRows] = useAnswerRows(answers, (next) =>
    update(next.length === 0 ? { answers: undefined, scored: undefined } : { answers: next }),
  );
  const updateAnswer = (i: number, changes: Partial<LessonAnswer>): void =>
    setRows(rows.toSpliced(i, 1, { ...(rows[i] ?? EMPTY_ANSWER), ...changes }));
  const effect = effectOnAnswers(step, sharedSteps);
  const shownRows = rows.at(-1)?.say === '' ? rows : [...rows, EMPTY_ANSWER];
  return (
    <div role="presentation" onPointerUp={showStart} onFocus={showStart} onChange={showStart}>
      <fieldset className="form-card stack">
        <legend className="panel-title">{useStepLegend(placed, index)}</legend>
        <LocalizedTextField
          label={words.ask}
          value={step.ask}
          onChange={(ask) => update({ ask })}
        />
        {shownRows.slice(0, LESSON_LIMITS.answers).map((answer, i) => (
          <div className="answer" key={i}>
            <LocalizedTextField
              label={words.answer(i + 1)}
              value={answer.say}
              onChange={(say = '') => updateAnswer(i, { say })}
            />
            <label className="check detail">
              <input
                type="radio"
                disabled={answer.say === ''}
                checked={answer.right}
                onChange={() => setRows(rows.map((one, j) => ({ ...one, right: i === j })))}
              />
              {words.right}
            </label>
          </div>
        ))}
        {placed !== undefined && (
          <>
            {answers.length > 0 && (
              <label className="check">
                <input
                  type="checkbox"
                  checked={isScored(step)}
                  onChange={({ target }) => update({ scored: target.checked ? undefined : false })}
                />
                {words.scored}
              </label>
            )}
            {effect !== null && <p className="note">{words.effects[effect]}</p>}
            <StepProblems {...placed} />
            <EditRejectionNotice refusal={refusal} />
            <details>
              <summary>{words.moreOfStep}</summary>
              <div className="stack">
                {rows.map((answer, i) => (
                  <LocalizedTextField
                    key={i}
                    label={words.reply(i + 1)}
                    value={answer.reply}
                    onChange={(reply = '') => updateAnswer(i, { reply })}
                  />
                ))}
                {(['say', 'do', 'seen'] as const).map((field) => (
                  <LocalizedTextField
                    key={field}
                    label={words[field]}
                    value={step[field]}
                    onChange={(text) => update({ [field]: text })}
                  />
                ))}
                <p className="row">
                  <button
                    type="button"
                    onClick={() => setRefusal(moveStepStartToPlayhead(raftarium, index))}
                  >
                    {words.from}
                  </button>
                  <button
                    type="button"
                    title={words.untilNote}
                    onClick={() => update({ until: runPointAtPlayhead(raftarium) })}
                  >
                    {words.until}
                  </button>
                </p>
              </div>
            </details>
            <button
              type="button"
              className="remove-step plain"
              title={words.remove}
              onClick={() => setRefusal(removeStep(raftarium, index))}
            >
              <Trash2 size={16} aria-label={words.remove} />
            </button>
          </>
        )}
      </fieldset>
    </div>
  );
}

export function EditRejectionNotice({
  refusal,
}: {
  readonly refusal: EditRejectionReason | null;
}): Markup {
  const { refusals } = useLessonWords().make;
  if (refusal === null) return null;
  return (
    <p className="error-text" role="alert">
      {refusals[refusal]}
    </p>
  );
}

function useStepLegend(placed: EditorStep | undefined, index: number): string {
  const words = useLessonWords().make;
  const localize = useLocalizer();
  const pageWords = useWords();
  const { raftarium } = useApp();
  if (placed === undefined) return words.thisMoment;
  const { start, part, step } = placed;
  const run = raftarium.run();
  const branch = run.branches[part.view.branch] ?? raftarium.branch();
  return words.step(
    index + 1,
    nameMoment(run, branch.id, { at: start.time, events: start.events }, pageWords),
    localize(step.do ?? ''),
  );
}

function StepProblems({ part, step, range }: EditorStep) {
  const { faults } = useLocalizedCatalog(fileProblemWords);
  const { commandLabels } = useWords();
  const problems = [
    ...validateLessonStep(step, range),
    ...findMislabelledStepButtons(step, range, part.run, (command) => [
      commandLabel(commandLabels, command),
    ]),
  ];
  if (problems.length === 0) return null;
  return (
    <ul className="faults error-text">
      {problems.map((problem) => (
        <li key={problem}>{faults[problem]}</li>
      ))}
    </ul>
  );
}
