import { entryVerdictPhrases, safetyNotePhrases } from '../../../../i18n/describe/log-answers.js';
import { entryRangesOf } from '../../../../teaching/log-questions/entry-ranges.js';
import { termColorClass } from '../../../ui/formatting.js';
import { MenuButton } from '../../../ui/menu.js';
import { safetyClass } from './safety-class.js';
import { PlayExampleRunButton, type QuestionWithPossibleLogs } from './show-how-button.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';

/** Answers "Which entries are safe?" with one line for neighbouring entries that share their term and their safety. */
export function SafeEntriesAnswer({
  question,
  answer,
  maxReasons = Infinity,
}: QuestionWithPossibleLogs & {
  /** With more lines than this, each reason is behind a button, so that the answer fits on a projector. */
  readonly maxReasons?: number;
}) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  if (answer.entries.length === 0) return <p>{words.noEntries}</p>;
  const ranges = entryRangesOf(answer.entries);
  const isBrief = ranges.length > maxReasons;
  const note = <p className="note">{say(...safetyNotePhrases(question, answer))}</p>;
  return (
    <>
      <ul className="log-safety">
        {ranges.map((range) => {
          const { index, term, safety } = range;
          const [verdict, ...reasons] = entryVerdictPhrases(question, answer, range);
          const goal = { kind: 'lose', entry: { index, term } } as const;
          const example = safety !== 'safe' && (
            <PlayExampleRunButton
              question={question}
              answer={answer}
              goal={goal}
              about={say(verdict)}
            />
          );
          return (
            <li className="grid-row" key={`${index} ${term}`}>
              <span
                className={`term-cell log-entry ${termColorClass(term)} ${safetyClass(safety)}`}
                aria-hidden="true"
              >
                {words.term(term)}
              </span>
              <p>
                <b>{say(verdict)}</b> {!isBrief && say(...reasons)}
              </p>
              {isBrief ? (
                <MenuButton className="plain" label={say(verdict)} button={<u>{words.why}</u>}>
                  {() => (
                    <div className="vote-reasons stack">
                      <p>{say(...reasons)}</p>
                      {note}
                      {example}
                    </div>
                  )}
                </MenuButton>
              ) : (
                example
              )}
            </li>
          );
        })}
      </ul>
      {!isBrief && note}
    </>
  );
}
