import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { withUnreadText } from './edit-question.js';
import { CrashedServers } from './question-options.js';
import { useLogSheetWords } from './words.js';

/**
 * Asks whether the unread text changes the answers. Marking a crash leaves the question open, because the text may say
 * more.
 */
export function UnreadTextQuestion({
  question,
  onChange,
}: {
  readonly question: LogQuestion;
  readonly onChange: (question: LogQuestion) => void;
}): Markup {
  const words = useLogSheetWords().unread;
  return (
    <section className="unread-question column" aria-label={words.title}>
      <CrashedServers legend={words.crashes} question={question} onChange={onChange} />
      <p>{words.others}</p>
      <button
        type="button"
        className="primary"
        onClick={({ currentTarget }) => {
          // This button disappears.
          currentTarget.closest<HTMLElement>('.sheet')?.focus({ preventScroll: true });
          onChange(withUnreadText(question, []));
        }}
      >
        {question.crashed ? words.ignoreRest : words.ignore}
      </button>
    </section>
  );
}
