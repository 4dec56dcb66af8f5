import {
  logPairPhrases,
  possibilityPhrases,
  tenurePhrases,
} from '../../../../i18n/describe/log-answers.js';
import {
  withEarlierEntries,
  type LogHistory,
} from '../../../../teaching/log-questions/earlier-entries.js';
import {
  userEnteredServerName,
  pairTenuresWithPriorLogs,
} from '../../../../teaching/log-questions/term-logs.js';
import { termColorClass } from '../../../ui/formatting.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { PlayExampleRunButton } from './show-how-button.js';
import type { AnsweredQuestion } from './use-log-answer.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';

/**
 * Answers "Can these logs occur?" with the elections that produce the logs, or with the reason why the logs are
 * impossible.
 */
export function CanLogsOccurAnswer({ question, answer }: AnsweredQuestion) {
  const say = useLogAnswerFormatter();
  const whole = answer.possible ? withEarlierEntries(question, answer) : null;
  const phrases = possibilityPhrases(question, answer, whole?.tenures);
  const verdict = say(...phrases.slice(0, 1));
  return (
    <>
      <div className="spread">
        <p>
          <b className={answer.possible ? undefined : 'no'}>{verdict}</b> {say(...phrases.slice(1))}
        </p>
        {answer.possible && whole?.tenures.length !== 0 && (
          <PlayExampleRunButton question={question} answer={answer} about={verdict} />
        )}
      </div>
      {whole && <Tenures {...whole} />}
      {!answer.possible &&
        answer.pairs.map((pair) => {
          const pairPhrases = logPairPhrases(question, pair);
          return (
            <p key={pair.servers.join()} className="log-pair">
              <b className={pair.reason ? 'no' : undefined}>{say(...pairPhrases.slice(0, 1))}</b>{' '}
              {say(...pairPhrases.slice(1))}
            </p>
          );
        })}
    </>
  );
}

function Tenures({ question, tenures }: LogHistory) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const phrases = pairTenuresWithPriorLogs(question.logs.length, tenures).map(([before, tenure]) =>
    tenurePhrases(before, tenure, question),
  );
  return (
    <ol className="log-tenures">
      {tenures.map(({ term, leader }, i) => (
        <li key={term} className={`grid-row ${termColorClass(term)}`}>
          <b>{words.leads(userEnteredServerName(question, leader), term)}</b>
          <p>{withNonBreakingPhrases(say(...(phrases[i] ?? [])))}</p>
        </li>
      ))}
    </ol>
  );
}
