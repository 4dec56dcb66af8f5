import { Check, X } from 'lucide-react';
import { useId } from 'react';
import { formatTaskOption, logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { answerLogQuestion } from '../../../../teaching/log-questions/solver/answer-log-question.js';
import { rulesBehindWrongAnswer } from '../../../../teaching/log-questions/exercises/exercise-rules-of-thumb.js';
import {
  correctOptions,
  isTaskSolved,
  questionOfTask,
  taskOptions,
  type ExerciseTask,
} from '../../../../teaching/log-questions/exercises/exercise-task.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { ElectableServersAnswer } from './elect-answer.js';
import { LogRows } from './log-rows.js';
import { CanLogsOccurAnswer } from './occur-answer.js';
import { SafeEntriesAnswer } from './safe-answer.js';
import { withOptionToggled } from './toggle-option.js';
import './log-answers.css';

/** One question of an exercise: its logs, the boxes to tick and, in the end, its solution. */
export function ExerciseTaskView({
  task,
  number,
  showsSolution,
  onTick,
}: {
  readonly task: ExerciseTask;
  readonly number: number;
  readonly showsSolution: boolean;
  readonly onTick: (ticked: readonly string[]) => void;
}) {
  const words = useLocalizedCatalog(logExerciseWords);
  const id = useId();
  const { kind, logs, term, ticked } = task;
  const options = taskOptions(task);
  const isSingleChoice = kind === 'occur';
  const toggle = (option: string) =>
    onTick(isSingleChoice ? [option] : withOptionToggled(options, ticked, option));
  return (
    <section className="exercise-task stack">
      <h3 className="section-title" id={id}>
        {words.numbered(number, words.questions[kind])}
      </h3>
      <div>
        <LogRows question={{ logs }} />
        <p className="note">{words.given(term)}</p>
      </div>
      <div>
        <fieldset className="row" aria-describedby={id}>
          <legend>{words.instructions[kind]}</legend>
          {options.map((option) => (
            <label className="line" key={option}>
              <input
                type={isSingleChoice ? 'radio' : 'checkbox'}
                name={id}
                disabled={showsSolution}
                checked={ticked.includes(option)}
                onChange={() => toggle(option)}
              />
              {formatTaskOption(words, option)}
            </label>
          ))}
        </fieldset>
        {showsSolution && <Solution task={task} />}
      </div>
    </section>
  );
}

function Solution({ task }: { readonly task: ExerciseTask }) {
  const words = useLocalizedCatalog(logExerciseWords);
  const question = questionOfTask(task);
  const answer = answerLogQuestion(question);
  const correct = (correctOptions(task) ?? []).map((one) => formatTaskOption(words, one));
  const Answer = task.kind === 'elect' ? ElectableServersAnswer : SafeEntriesAnswer;
  return (
    <div className="log-answer">
      {isTaskSolved(task) ? (
        <p>
          <b>
            <Check size="1em" aria-hidden="true" /> {words.right}
          </b>
        </p>
      ) : (
        <p>
          <b className="no">
            <X size="1em" aria-hidden="true" /> {words.wrong}
          </b>{' '}
          {words.solution(words.list(correct))}
        </p>
      )}
      {rulesBehindWrongAnswer(task).map((rule) => (
        <p key={rule}>{words.tempting(words.rules[rule])}</p>
      ))}
      {task.kind === 'occur' || !answer.possible ? (
        // Omit the list of conflicting pairs of logs, because it would only repeat why the logs are impossible.
        <CanLogsOccurAnswer
          question={question}
          answer={answer.possible ? answer : { ...answer, pairs: [] }}
        />
      ) : (
        <Answer question={question} answer={answer} />
      )}
    </div>
  );
}
