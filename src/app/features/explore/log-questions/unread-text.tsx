import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import { questionOf } from '../../../../teaching/log-questions/question-of.js';
import { userEnteredServerName } from '../../../../teaching/log-questions/term-logs.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { CrashedServers } from './question-options.js';
import { useLogSheetWords } from './words.js';

interface Props {
  readonly question: LogQuestion;
  readonly onChange: (question: LogQuestion) => void;
}

/** Says how to apply unread text to the logs. Marking a crash leaves the question open, because the text may say more. */
export function UnreadTextQuestion({ question, onChange }: Props): Markup {
  const words = useLogSheetWords().unread;
  return (
    <section className="unread-question column" aria-label={words.title}>
      <CrashedServers legend={words.crashes} question={question} onChange={onChange} />
      <p>{words.others}</p>
    </section>
  );
}

/** Confirms that the unread text has been dealt with or, after that, that the added logs are empty. */
export function ConfirmLogsButton({ question, onChange }: Props): Markup {
  const words = useLogSheetWords();
  const { unread, added = [] } = question;
  return (
    <button
      type="button"
      className="primary confirm-logs"
      onClick={({ currentTarget }) => {
        // This button disappears.
        currentTarget.closest<HTMLElement>('.sheet')?.focus({ preventScroll: true });
        onChange(questionOf({ ...question, ...(unread ? { unread: [] } : { added: [] }) }));
      }}
    >
      {unread
        ? words.unread.ignore
        : words.added.confirm(added.map((server) => userEnteredServerName(question, server)))}
    </button>
  );
}
