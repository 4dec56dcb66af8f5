import { useState } from 'react';
import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import {
  numbersToCurrentTerms,
  parseCurrentTerm,
  questionOf,
} from '../../../../teaching/log-questions/question-of.js';
import { userEnteredServerName, serversOf } from '../../../../teaching/log-questions/term-logs.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLogSheetWords } from './words.js';
import { withOptionToggled } from './toggle-option.js';
import '../../../ui/check.css';

/** Parses numbers and dashes separated by spaces or commas. Any other word becomes NaN, which validation rejects. */
const numbersIn = (text: string) =>
  (text.normalize('NFKC').match(/[^\s,]+/g) ?? []).map(parseCurrentTerm);
const formatTerms = (terms: readonly (number | null)[]): string =>
  terms.map((term) => term ?? '-').join(' ');

/**
 * Focuses the options and scrolls to them. They may be off screen, because the logs are displayed between the options
 * and their button.
 */
function reveal(options: HTMLElement | null): void {
  options?.focus({ preventScroll: true });
  options?.scrollIntoView({ block: 'nearest' });
}

/** The optional parts of a question: current terms, a leader and crashed servers. */
export function QuestionOptions({
  question,
  onChange,
}: {
  readonly question: LogQuestion;
  /** Applies a change, and returns false if it is rejected. */
  readonly onChange: (question: LogQuestion) => boolean;
}) {
  const words = useLogSheetWords();
  const { logs, currentTerms = [], leader } = question;
  const accepted = formatTerms([currentTerms].flat());
  const [termsText, setTermsText] = useState(accepted);
  const [refused, setRefused] = usePersistedDraft(textDraftKey(`logs.terms.${accepted}`));
  const servers = serversOf(logs);
  const change = (fields: Partial<Parameters<typeof questionOf>[0]>) =>
    onChange(questionOf({ ...question, ...fields }));
  return (
    <div
      className="log-options row"
      role="group"
      aria-label={words.options}
      tabIndex={-1}
      ref={reveal}
    >
      <label className="row">
        {words.currentTerms}
        <input
          type="text"
          value={refused ?? (formatTerms(numbersIn(termsText)) === accepted ? termsText : accepted)}
          maxLength={40}
          placeholder={words.any}
          aria-invalid={refused !== undefined}
          onChange={({ target: { value } }) => {
            setTermsText(value);
            const isValid = change({ currentTerms: numbersToCurrentTerms(numbersIn(value)) });
            setRefused(isValid ? undefined : value);
          }}
        />
        <span className="note">{words.currentTermsHint}</span>
      </label>
      <label className="row">
        {words.leader}
        <select
          value={leader ?? ''}
          onChange={({ target: { value } }) =>
            change({ leader: value === '' ? undefined : Number(value) })
          }
        >
          <option value="">{words.notGiven}</option>
          {servers.map((server) => (
            <option key={server} value={server}>
              {userEnteredServerName(question, server)}
            </option>
          ))}
        </select>
      </label>
      <CrashedServers legend={words.crashed} question={question} onChange={onChange} />
    </div>
  );
}

/** A checkbox for each server, which marks it as crashed. */
export function CrashedServers({
  legend,
  question,
  onChange,
}: {
  readonly legend: string;
  readonly question: LogQuestion;
  readonly onChange: (question: LogQuestion) => void;
}): Markup {
  const { logs, crashed = [] } = question;
  const servers = serversOf(logs);
  return (
    <fieldset className="row">
      <legend>{legend}</legend>
      {servers.map((server) => (
        <label key={server} className="check">
          <input
            type="checkbox"
            checked={crashed.includes(server)}
            onChange={() =>
              onChange(
                questionOf({ ...question, crashed: withOptionToggled(servers, crashed, server) }),
              )
            }
          />
          {userEnteredServerName(question, server)}
        </label>
      ))}
    </fieldset>
  );
}
