import { Plus, X } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { logNotePhrase, logProblemPhrase } from '../../../i18n/describe/log-answers.js';
import { EXAMPLE_LOGS } from '../../../teaching/log-questions/example-logs.js';
import {
  LOG_QUESTION_LIMITS,
  type LogQuestion,
  type ParsedLogs,
} from '../../../teaching/log-questions/log-question.js';
import { findLogProblem } from '../../../teaching/log-questions/parse-logs.js';
import { serverName } from '../../../teaching/log-questions/term-logs.js';
import { MenuButton } from '../../ui/menu.js';
import { withNewServer, withoutServer, withPastedText } from './edit-question.js';
import { LogField } from './log-field.js';
import { LogRows, type CellMarker } from './log-rows.js';
import { QuestionOptions } from './question-options.js';
import { useLogSentences, useLogSheetWords } from './words.js';
import './log-editor.css';

const { minServers, maxServers } = LOG_QUESTION_LIMITS;
const EXAMPLE_NAMES = Object.keys(EXAMPLE_LOGS) as readonly (keyof typeof EXAMPLE_LOGS)[];

/** The question, to type, paste or click. A change beyond the limits is refused with a sentence. */
export function LogEditor({
  question,
  markCell,
  onChange,
}: {
  readonly question: LogQuestion;
  readonly markCell: CellMarker;
  readonly onChange: (question: LogQuestion) => void;
}) {
  const words = useLogSheetWords();
  const section = useRef<HTMLElement>(null);
  const [lastEdit, setLastEdit] = useState<ParsedLogs | null>(null);
  const { logs } = question;

  function apply(edit: ParsedLogs): boolean {
    setLastEdit(edit);
    if ('question' in edit) onChange(edit.question);
    return 'question' in edit;
  }

  function change(next: LogQuestion): boolean {
    const problem = findLogProblem(next);
    return apply(problem === null ? { question: next, notes: [] } : { problem });
  }

  function focusLog(server: number, addsLog = false): void {
    if (addsLog && server === logs.length) flushSync(() => change(withNewServer(question)));
    section.current?.querySelector<HTMLElement>(`[data-server="${server}"]`)?.focus();
  }

  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    const field = (event.target as Element).closest('input[type="text"], textarea, [data-server]');
    const server = field?.getAttribute('data-server');
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (server === null || text.trim() === '') return;
    event.preventDefault();
    // The page would try to open the text as a run.
    event.stopPropagation();
    apply(withPastedText(question, text, server === undefined ? null : Number(server)));
  });
  useEffect(() => {
    const page = section.current?.ownerDocument;
    page?.addEventListener('paste', onPaste);
    return () => page?.removeEventListener('paste', onPaste);
  }, []);

  return (
    <section className="log-editor" ref={section}>
      <header>
        <h2>{words.logs}</h2>
        <ExampleMenu emptyLogs={logs.map(() => [])} onChoose={change} />
        <MenuButton label={words.options} button={words.options}>
          {() => <QuestionOptions question={question} onChange={change} />}
        </MenuButton>
        <button
          type="button"
          aria-label={words.addServer}
          disabled={logs.length >= maxServers}
          onClick={() => change(withNewServer(question))}
        >
          <Plus size="1em" aria-hidden="true" /> <span>{words.server}</span>
        </button>
      </header>
      <LogRows
        question={question}
        renderLog={(server) => (
          <>
            <LogField
              question={question}
              server={server}
              markCell={markCell}
              onChange={change}
              onText={(text) => apply(withPastedText(question, text, server))}
              onLeave={(direction, addsLog) => focusLog(server + direction, addsLog)}
            />
            <button
              type="button"
              className="icon"
              aria-label={words.removeServer(serverName(server))}
              disabled={logs.length <= minServers}
              onClick={() => change(withoutServer(question, server))}
            >
              <X size="1em" aria-hidden="true" />
            </button>
          </>
        )}
      />
      <EditRemarks edit={lastEdit} />
    </section>
  );
}

function ExampleMenu({
  emptyLogs,
  onChoose,
}: {
  readonly emptyLogs: LogQuestion['logs'];
  readonly onChoose: (question: LogQuestion) => void;
}) {
  const words = useLogSheetWords();
  const choices = [
    ...EXAMPLE_NAMES.map((name) => [words.exampleNames[name], EXAMPLE_LOGS[name]] as const),
    [words.clear, { logs: emptyLogs }] as const,
  ];
  return (
    <MenuButton label={words.examples} button={words.examples}>
      {(close) =>
        choices.map(([label, example]) => (
          <button
            key={label}
            type="button"
            className="menu-item"
            onClick={() => {
              onChoose(example);
              close();
            }}
          >
            {label}
          </button>
        ))
      }
    </MenuButton>
  );
}

/** Why the last edit was refused, or how its text was read. Otherwise, how to edit. */
function EditRemarks({ edit }: { readonly edit: ParsedLogs | null }) {
  const words = useLogSheetWords();
  const say = useLogSentences();
  const notes = edit !== null && 'notes' in edit ? edit.notes : [];
  const problem = edit !== null && 'problem' in edit ? edit.problem : null;
  return (
    <div>
      <p role="status">
        {problem !== null && (
          <span className="refused">{say(logProblemPhrase(problem, LOG_QUESTION_LIMITS))}</span>
        )}
        {say(...notes.map(logNotePhrase))}
      </p>
      {problem === null && notes.length === 0 && <p className="note how-to">{words.howTo}</p>}
    </div>
  );
}
