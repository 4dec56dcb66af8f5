import { entryVerdictPhrases, safetyNotePhrases } from '../../../../i18n/describe/log-answers.js';
import { entryRangesOf } from '../../../../teaching/log-questions/entry-ranges.js';
import { termColorClass } from '../../../ui/formatting.js';
import { safetyClass } from './safety-class.js';
import { PlayExampleRunButton, type QuestionWithPossibleLogs } from './show-how-button.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';

/** Answers "Which entries are safe?" with one line for neighbouring entries that share their term and their safety. */
export function SafeEntriesAnswer({ question, answer }: QuestionWithPossibleLogs) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  if (answer.entries.length === 0) return <p>{words.noEntries}</p>;
  return (
    <>
      <ul className="log-safety">
        {entryRangesOf(answer.entries).map((range) => {
          const { index, term, safety } = range;
          const [verdict, ...reasons] = entryVerdictPhrases(question, answer, range);
          const goal = { kind: 'lose', entry: { index, term } } as const;
          return (
            <li className="grid-row" key={`${index} ${term}`}>
              <span
                className={`term-cell log-entry ${termColorClass(term)} ${safetyClass(safety)}`}
                aria-hidden="true"
              >
                {words.term(term)}
              </span>
              <p>
                <b>{say(verdict)}</b> {say(...reasons)}
              </p>
              {safety !== 'safe' && (
                <PlayExampleRunButton
                  question={question}
                  answer={answer}
                  goal={goal}
                  about={say(verdict)}
                />
              )}
            </li>
          );
        })}
      </ul>
      <p className="note">{say(...safetyNotePhrases(question, answer))}</p>
    </>
  );
}
